/**
 * Defines the error screens' messages. They are bundled with the page itself, because the failure may be that the other messages
 * can't be fetched.
 */
export const fatalErrorWords = {
  noStart: 'The page didn’t start',
  engine: 'The engine stopped',
  noReason: 'It gave no reason.',
  page: 'The page failed',
  part: (part: string) => `${part} failed`,
  inPage: (error: string) => `Something in this page failed: ${error}`,
  missing:
    'A part of this page couldn’t be fetched: there is no connection, the command that served it has stopped, or the site was updated. Reload the page once you’re connected.',
  title: (what: string) => `${what}.`,
  retry: 'Try again',
  reload: 'Reload',
  copy: 'Copy details',
  copied: 'Details copied',
  details: 'Details',
  report: (what: string) => `Raft Playground: ${what}`,
};
