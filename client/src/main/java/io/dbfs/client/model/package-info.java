/**
 * The file metadata that servers and clients exchange, as validated values. Independent of protobuf and transport: codecs
 * translate at the edge of each module.
 */
@NullMarked
package io.dbfs.client.model;

import org.jspecify.annotations.NullMarked;
