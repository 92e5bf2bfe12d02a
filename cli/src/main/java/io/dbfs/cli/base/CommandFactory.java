package io.dbfs.cli.base;

import picocli.CommandLine;

/** Builds parsers, for a command that runs other commands. */
public interface CommandFactory {
    /** Returns a new parser that knows the top-level command with this name. */
    CommandLine parserFor(String name);
}
