/** The codes of health findings, which the supernode and administrative clients share. */
@NullMarked
package io.dbfs.common.health;

import org.jspecify.annotations.NullMarked;
