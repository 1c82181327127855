/** Lets buttons and menu entries disable themselves when the open homework task forbids the command that they send. */
import { createContext, useContext } from 'react';
import type { CommandType } from '../../trace/command.ts';

/**
 * A React context with the command types that the open homework task forbids, and the reason to show on their controls. Null if
 * everything is allowed.
 */
export const ForbiddenCommandsContext = createContext<{ readonly types: readonly string[]; readonly reason: string } | null>(null);

/** Returns the reason why the user may not issue simulator commands of this type at present, or null if they are allowed. */
export function useCommandForbiddenReason(type: CommandType | undefined): string | null {
  const forbidden = useContext(ForbiddenCommandsContext);
  return type !== undefined && forbidden?.types.includes(type) === true ? forbidden.reason : null;
}
