// Replaces the packages that declarations.json leaves out.
export {};
