/**
 * Implements the permission rules of Linux for accesses that no kernel checks. Start with {@link AccessRules}. Like
 * {@link SetIdRules} and {@link XattrRules}, it consists of pure functions of a user and of inodes.
 */
@NullMarked
package io.dbfs.common.access;

import org.jspecify.annotations.NullMarked;
