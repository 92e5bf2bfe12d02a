/**
 * Checks that the data and the public interfaces of earlier releases are still supported. Start with
 * {@link ReleaseDataTest} for stored data, or with {@link DeclaredInterfacesTest} for interfaces.
 */
@NullMarked
package io.dbfs.test.compatibility;

import org.jspecify.annotations.NullMarked;
