/** Commands on the authority, its tokens and its certificates. Pure: keys and signatures are the supernode's. */
@NullMarked
package io.dbfs.names.security;

import org.jspecify.annotations.NullMarked;
