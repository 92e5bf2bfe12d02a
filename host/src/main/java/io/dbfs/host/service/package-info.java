/** Starts and stops the processes and systemd units of this host. */
@NullMarked
package io.dbfs.host.service;

import org.jspecify.annotations.NullMarked;
