package io.dbfs.console;

/**
 * Something to change.
 *
 * @param page shows the result
 * @param action such as "drain"
 */
record PageAction(ConsolePage page, String action, PageArguments arguments) {}
