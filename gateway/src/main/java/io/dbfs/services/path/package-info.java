/**
 * This package resolves paths and checks permissions for the gateway, as the kernel does for a mount. Start with
 * {@link PathWalker}. {@link UserDirectory} looks up users by name, token or S3 key.
 */
@NullMarked
package io.dbfs.services.path;

import org.jspecify.annotations.NullMarked;
