/** Encryption of small secrets with the algorithms of the JDK. */
@NullMarked
package io.dbfs.common.security;

import org.jspecify.annotations.NullMarked;
