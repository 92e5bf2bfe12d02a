package io.dbfs.console;

/**
 * A change that a user requests on a page.
 *
 * @param page shows the result
 * @param action such as "drain"
 */
record PageAction(ConsolePage page, String action, PageArguments arguments) {}
