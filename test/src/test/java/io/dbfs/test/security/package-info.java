/**
 * Tests authentication, authorization, encryption and the handling of invalid requests. Start with
 * {@link SecuredSystemIT}. {@link EncryptionIT} covers encryption at rest, and {@link RandomRequestsTest} covers
 * invalid input.
 */
@NullMarked
package io.dbfs.test.security;

import org.jspecify.annotations.NullMarked;
