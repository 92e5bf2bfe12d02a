/**
 * Connects a mount to the supernode and the clusters. Start with {@link Connection}, which provides the
 * {@link NamesClient}, each {@link ContentsClient}, the {@link Session} and the {@link InvalidationSubscriptions}.
 * {@link OpStamps} makes commands idempotent, and {@link CertificateRenewer} keeps the certificate valid.
 */
@NullMarked
package io.dbfs.client.connection;

import org.jspecify.annotations.NullMarked;
