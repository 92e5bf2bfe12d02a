/**
 * The permission rules of Linux, for every access that no kernel checks. {@link io.dbfs.common.access.AccessRules},
 * {@link io.dbfs.common.access.SetIdRules} and {@link io.dbfs.common.access.XattrRules} are pure functions of a user and of inodes.
 */
@NullMarked
package io.dbfs.common.access;

import org.jspecify.annotations.NullMarked;
