@NullMarked
package io.dbfs.names.security;

import org.jspecify.annotations.NullMarked;
