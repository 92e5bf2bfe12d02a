package io.dbfs.cli.base;

/** A top-level command. Its name is repeated here, so that finding a command does not inspect the others. */
public record NamedCommand(String name, Class<?> type) {}
