package io.dbfs.console;

/** A request for a page's data. */
record PageQuery(ConsolePage page, PageArguments arguments) {}
