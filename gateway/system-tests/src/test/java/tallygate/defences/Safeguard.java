package tallygate.defences;

import java.nio.file.Path;

/**
 * A safeguard, the source patch that removes it, and the test that must then fail. {@code docs/testing/defences.txt}
 * says what each is for, and also lists those that only a running gateway or a simulation can check.
 */
public enum Safeguard {
    TIMESTAMP_WINDOW(
            "callback-handlers:callback/provider/recipe/TimeRule",
            "if (age.compareTo(past) > 0) {",
            "if (age.isNegative() && age.isZero()) {",
            "callback.provider.catalog.ReplayWindowTest#acceptsWiderTolerance"),
    KEY_REVOCATION(
            "callback-handlers:callback/provider/catalog/KeyValidity",
            "return !isEarly && !isOver(until, at) && !isOver(revoked, at);",
            "return !isEarly && !isOver(until, at);",
            "callback.provider.catalog.KeysTest#rejectsKeyOnlyFromRevocationTime"),
    SECRET_SAMPLE_MARK(
            "callback-handlers:callback/provider/catalog/SampleMark",
            "for (String secret : secrets) {",
            "for (String secret : hasSecret() ? secrets : List.of(HEADER)) {",
            "callback.provider.catalog.ConformanceSampleMarkTest#anEmptySecretMakesNoMark"),
    CERTIFICATE_HOST_CHECK(
            "callback-handlers:callback/provider/query/PayPalCertificates",
            "                    && hosts.contains(LetterCase.lower(url.getHost()))\n",
            "",
            "callback.provider.query.CertificatesTest#aCertificateUrlThatIsNotPayPalsIsNeitherNamedNorFetched"),
    ADDRESS_ALLOWLIST(
            "gateway/core:gateway/ingest/CallbackIntake",
            "if (!endpoint.allowed().admits(request.remoteAddress())) {",
            "if (request.remoteAddress().isBlank()) {",
            "gateway.ingest.RejectionTest#rejectsUnlistedAddressBeforeVerifying"),
    CLIENT_NAME_ALLOWLIST(
            "gateway/core:gateway/ingest/endpoint/Endpoint",
            "return clientNames.isEmpty() || names.stream().anyMatch(clientNames::contains);",
            "return clientNames.isEmpty() || names != null;",
            "gateway.ingest.RejectionTest#enforcesClientCertificateNames"),
    AMBIGUOUS_FRAMING_CHECK(
            "gateway/core:gateway/http/codec/HeadFields",
            "(lengths == 1 && (transferCodings > 0 || !lengthIsNumber))",
            "(lengths == 1 && transferCodings > 0)",
            "gateway.http.RefusedRequestsTest#rejectsAmbiguousRequestAndCloses"),
    CLOSE_AFTER_CHUNKED_REQUEST(
            "gateway/core:gateway/http/codec/HeadFields",
            "!close && !chunked &&",
            "!close &&",
            "gateway.http.AcceptedRequestsTest#readsNoRequestAfterAChunkedOne"),
    LOOKALIKE_HEADER_CHECK(
            "gateway/core:gateway/http/codec/HeadFields",
            "if (imitatesControlHeader(header.name())) {",
            "if (header.name().isEmpty()) {",
            "gateway.http.RefusedRequestsTest#rejectsAmbiguousRequestAndCloses"),
    SLOW_CLIENT_EVICTION(
            "gateway/core:gateway/http/Connection",
            "(phase == Phase.IDLE || phase == Phase.HEAD)",
            "phase == Phase.IDLE",
            "gateway.http.ConnectionEvictorTest#evictsOldestPartialHeadBeforeKeepAliveConnections"),
    HEADER_TIMEOUT(
            "gateway/core:gateway/http/Connection",
            "case HEAD -> deadlines.head();",
            "case HEAD -> Duration.ofDays(1);",
            "gateway.http.DeadlinesTest#tricklingDoesNotExtendHeadTimeout"),
    HEADER_COUNT_LIMIT(
            "gateway/core:gateway/http/codec/HeadScanner",
            "if (headers > limits.headers()) {",
            "if (headers > limits.headers() + 10_000) {",
            "gateway.http.RefusedRequestsTest#rejectsAmbiguousRequestAndCloses"),
    PARSED_BYTES_RELEASE(
            "gateway/core:gateway/http/RequestReader",
            "buffer.readerIndex() > buffer.readableBytes()",
            "buffer.readerIndex() < 0",
            "gateway.http.ConnectionMemoryTest#readsThatEndInsideTheNextHeadLeaveNothingBehind"),
    NO_DECOMPRESSION(
            "gateway/core:gateway/http/codec/HeadFields",
            "            coding = Coding.CODED;",
            "            coding = Coding.PLAIN;",
            "gateway.http.RejectionResponsesTest#aCompressedBodyIsNeverUnpacked"),
    HTTP_1_1_ONLY(
            "gateway/core:gateway/http/tls/TlsContexts",
            "ApplicationProtocolNames.HTTP_1_1));",
            "ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1));",
            "gateway.http.TlsTest#onlyHttp11IsOfferedToASenderThatKnowsHttp2"),
    TLS_HANDSHAKE_LIMIT(
            "gateway/core:gateway/http/TlsHandshakeHandler",
            ".tryAcquire(1, connection.config().connections().handshakesMax());",
            ".tryAcquire(1, Integer.MAX_VALUE);",
            "gateway.http.TlsTest#timesOutAndLimitsHandshakes"),
    NO_EXTERNAL_ENTITIES(
            SourcePatch.of(
                            "callback-handlers:callback/provider/read/XmlReader",
                            "        factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);\n"
                                    + "        factory.setFeature(NO_DOCTYPE, true);\n"
                                    + "       "
                                    + " factory.setFeature(\"http://xml.org/sax/features/external-general-entities\","
                                    + " false);\n"
                                    + "       "
                                    + " factory.setFeature(\"http://xml.org/sax/features/external-parameter-entities\","
                                    + " false);\n",
                            "")
                    .and("return new InputSource(new ByteArrayInputStream(new byte[0]));", "return null;"),
            "callback.provider.read.XmlAttacksTest#neverResolvesExternalEntities"),
    NO_DOCTYPE(
            "callback-handlers:callback/provider/read/XmlReader",
            "        factory.setFeature(NO_DOCTYPE, true);\n",
            "",
            "callback.provider.read.XmlAttacksTest#boundsExpansionAndNesting"),
    DUPLICATE_JSON_KEY_CHECK(
            "callback-handlers:callback/provider/read/JsonReader",
            "if (fields.put(name, value(parser)) != null) {",
            "if (fields.put(name, value(parser)) != null && fields.isEmpty()) {",
            "callback.provider.catalog.BodyBytesTest#rejectsDuplicateJsonKeyDespiteValidSignature"),
    JSON_DEPTH_LIMIT(
            "callback-handlers:callback/provider/read/JsonReader",
            ".maxNestingDepth(DEPTH_MAX)",
            ".maxNestingDepth(1_000_000)",
            "callback.provider.catalog.BodyBytesTest#rejectsDeepNesting"),
    FORM_FIELD_LIMIT(
            "callback-handlers:callback/provider/read/FormFields",
            "if (fields.size() == FIELDS_MAX) {",
            "if (fields.size() == Integer.MAX_VALUE) {",
            "callback.provider.read.CollidingNamesTest#boundsCostOfCollidingFormFields"),
    DUPLICATE_FIELD_CHECK(
            "callback-handlers:callback/provider/read/FormFields",
            "                if (found.isPresent()) {\n"
                    + "                    return Optional.empty();\n"
                    + "                }\n",
            "",
            "callback.provider.read.ParsersTest#duplicateFieldHasNoValue"),
    SECRET_MASKING(
            "config:config/value/Secret",
            "return \"***\";",
            "return reveal;",
            "config.value.ValuesTest#aSecretNeverPrints"),
    BOUND_SQL_PARAMETERS(
            "gateway/admin:gateway/operations/TaskIndexScan",
            "filter.endpoint().ifPresent(endpoint -> add.accept(\" AND t.endpoint = ?\", endpoint));",
            "filter.endpoint().ifPresent(endpoint -> add.accept(\" AND ? = '' AND t.endpoint = '\" + endpoint + \"'\","
                    + " \"\"));",
            "gateway.database.TimeRangeScanTest#treatsFilterTextAsLiteral"),
    CONTENT_SECURITY_POLICY(
            "gateway/admin:gateway/admin/web/SecurityHeaders",
            "\"default-src 'none'; script-src 'self';",
            "\"script-src * 'unsafe-inline';",
            "gateway.admin.web.ServerErrorResponsesTest#serverErrorsAreProblemDocuments"),
    NO_FRAMING(
            "gateway/admin:gateway/admin/web/SecurityHeaders",
            "                .add(\"x-frame-options\", \"DENY\")\n",
            "",
            "gateway.admin.web.ServerErrorResponsesTest#serverErrorsAreProblemDocuments"),
    NO_PAGE_CACHING(
            "gateway/admin:gateway/admin/web/SecurityHeaders",
            "head.add(\"cache-control\", \"no-store\");",
            "head.add(\"cache-control\", \"public\");",
            "gateway.admin.web.ServerErrorResponsesTest#serverErrorsAreProblemDocuments"),
    SECURE_COOKIE(
            "gateway/admin:gateway/admin/account/Cookies",
            "isOverTls(request) ? \"; Secure\" : \"\";",
            "isOverTls(request) ? \"\" : \"\";",
            "gateway.admin.account.CookiesTest#tlsCookiesAreSecureAndHostBound"),
    RANDOM_FIRST_PASSWORD(
            "gateway/admin:gateway/admin/account/PasswordLoginService",
            "        String password = passwords.oneTime();\n        IdentityStore.NewUser admin",
            "        String password = \"tallygate\";\n        IdentityStore.NewUser admin",
            "gateway.admin.SessionAttacksTest#hasNoDefaultPasswordAndGeneratesTheFirstOnce"),
    OIDC_STATE_CHECK(
            "gateway/admin:gateway/identity/oidc/OidcSignIn",
            "if (!Secrets.same(secret.state(), response.state())) {",
            "if (response.state().isEmpty()) {",
            "gateway.admin.OidcTest#aResponseIsSingleUseBrowserBoundAndExpires"),
    TOKENS_OF_A_LEAVER(
            "gateway/admin:gateway/identity/TokenOwnership",
            "(owners(token).size() == 1 ? revoked : ambiguous).add(token);",
            "(owners(token).isEmpty() ? revoked : ambiguous).add(token);",
            "gateway.admin.AccessRemovalTest#onlyTheWaysWithinTheNewRightsAreLeft"),
    TOKEN_EXPIRY(
            "gateway/admin:gateway/identity/AccessToken",
            "return revokedAt.isEmpty() && !isExpired(now);",
            "return revokedAt.isEmpty() && now != null;",
            "gateway.admin.RoleMatrixTest#tokensExpire"),
    PAYLOAD_ENCRYPTION(
            "gateway/core:gateway/encryption/PayloadCipher",
            "return new Ciphertext(key.id(), Gcm.encrypt(key.secret(), plain, aad));",
            "return new Ciphertext(0 * key.id(), plain);",
            "gateway.database.EncryptedPayloadTest#encryptsAllPayloadColumnsAndReadsThemBack"),
    CIPHERTEXT_ROW_BINDING(
            "gateway/core:gateway/encryption/Gcm",
            "        cipher.updateAAD(aad);\n",
            "",
            "gateway.database.EncryptedPayloadTest#parksTaskWithSwappedCiphertext"),
    CANONICAL_PATH_CHECK(
            "gateway/core:gateway/ingest/EndpointRouter",
            "return slash < 0 || CanonicalPath.is(path) ? match : Optional.empty();",
            "return match;",
            "gateway.ingest.RoutingTest#returns404ForNonCanonicalPaths"),
    TRUNCATED_RESPONSE_CHECK(
            "callback-handlers:callback/outbound/HttpExchange",
            "return new CallResult.Answered(status, headers, buffered.toByteArray(), body.isOver());",
            "return new CallResult.Answered(status, headers, buffered.toByteArray(), false);",
            "callback.outbound.GuardedOutboundTest#abortsOversizedResponse"),
    CLOCK_SKEW_LIMIT(
            "gateway/core:gateway/node/ClockGuard",
            "if (measured.abs().minus(uncertainty).compareTo(skewMax) > 0) {",
            "if (skewMax.isNegative()) {",
            "gateway.node.ClockGuardTest#suspendsWorkWhileSkewExceedsLimit"),
    RESULT_TOKEN(
            "callback-handlers:callback/handler/ResultTokens",
            "return MessageDigest.isEqual(expected, token.getBytes(StandardCharsets.UTF_8))",
            "return expected.length > 0",
            "callback.handler.FakeResultsTest#ignoresResultWithWrongToken"),
    PRIVATE_ADDRESS_FILTER(
            "callback-handlers:callback/outbound/AddressClass",
            "Range.of(\"127.0.0.0\", 8, INSIDE)",
            "Range.of(\"127.0.0.0\", 8, PUBLIC)",
            "callback.outbound.OutboundGuardTest#rejectsUntrustedNameWithInternalAddress"),
    DNS_PINNING(
            "callback-handlers:callback/outbound/GuardedOutbound",
            "new HttpCalls(bounds, options, nanos, _ -> addresses, pinsAddress)",
            "new HttpCalls(bounds, options, nanos, names, pinsAddress)",
            "callback.outbound.OutboundGuardTest" + "#resolvesOnceToPreventDnsRebinding"),
    HMAC_VERIFICATION(
            "signature:signature/Hmac",
            "return MessageDigest.isEqual(of(parts), signature);",
            "return true;",
            "signature.HmacTest#aSignatureOfAnyLengthIsComparedWithoutAnError"),
    REJECTION_RATE_LIMIT(
            "gateway/core:gateway/ingest/rejection/RejectionRateLimiter",
            "return allFullAt.get() - now <= 0\n",
            "return now != Long.MIN_VALUE\n",
            "gateway.ingest.rejection.RejectionRateLimiterTest#rateLimitsOnlyTheSourceOfInvalidSignatures"),
    LOGIN_RATE_LIMIT(
            "gateway/admin:gateway/admin/account/LoginRateLimiter",
            "return wait > 0 ? Optional.of(now.plusNanos(wait)) : Optional.empty();",
            "return Optional.empty();",
            "gateway.admin.account.LoginRateLimiterTest#allowsThirtyFailuresThenOneEveryThreeSeconds"),
    CIRCUIT_BREAKER(
            "gateway/core:gateway/worker/limit/RouteLimiter",
            "    public boolean tryAcquire(int running) {\n",
            "    public boolean tryAcquire(int running) {\n"
                    + "        if (running < 1_000) {\n"
                    + "            return true;\n"
                    + "        }\n",
            "gateway.worker.limit.RouteLimiterTest#opensAtFailureThresholdAndBlocksCalls"),
    LEASE_DEADLINE(
            "gateway/core:gateway/worker/queue/InFlightTasks",
            "|| nanos.getAsLong() - inFlight.deadlineNanos >= 0;",
            ";",
            "gateway.worker.queue.InFlightTasksTest#startsNoCallAfterLeaseDeadline"),
    CRASH_LIMIT(
            "gateway/core:gateway/worker/queue/InFlightTask",
            "return task.crashes() >= CrashSuspectQueue.CRASHES_BEFORE + crashesMax;",
            "return crashesMax < 0;",
            "gateway.worker.queue.InFlightTasksTest#stopsIsolatedTaskAfterThreeCrashes"),
    CRASH_ISOLATION(
            "gateway/core:gateway/worker/queue/InFlightTask",
            "return task.crashes() >= CrashSuspectQueue.CRASHES_BEFORE;",
            "return false;",
            "gateway.worker.queue.InFlightTasksTest#isolatesTaskAfterTwoCrashes"),
    RECEIPT_PER_EVENT(
            "gateway/core:gateway/ingest/Acknowledgement",
            "if (receipts.isEmpty() || receipts.size() != genuine.events().size())",
            "if (receipts.size() > 1_000)",
            "gateway.ingest.AcknowledgementTest#requiresAReceiptForEveryEvent"),
    CACHE_RESET_ON_FAILOVER(
            "gateway/core:gateway/ingest/commit/DedupCache",
            "        generation.incrementAndGet();\n        entries.invalidateAll();\n",
            "",
            "gateway.ingest.commit.DedupCacheTest#ignoresCommitsFromBeforeFailover"),
    TRUSTED_PROXY_CHECK(
            "gateway/core:gateway/http/proxy/Origin",
            "        if (!peer.isTrusted()) {\n            return direct;\n        }\n",
            "",
            "gateway.http.proxy.OriginTest#ignoresHeadersFromUntrustedPeer"),
    BODY_MEMORY_LIMIT(
            "gateway/core:gateway/http/codec/Budget",
            "before + amount <= max;",
            "before + amount <= max + Integer.MAX_VALUE;",
            "gateway.http.LimitsTest#enforcesAndReleasesBodyBudget"),
    INGEST_QUEUE_LIMIT(
            "gateway/core:gateway/ingest/commit/IntakeQueue",
            "if (rowsNow > rowsMax || bytesNow > bytesMax)",
            "if (rowsNow > 1_000_000)",
            "gateway.ingest.commit.BoundsTest#fullQueueShedsNewRequestsAndKeepsQueuedOnes"),
    CVV_REDACTION(
            "gateway/core:gateway/ingest/EventSubmitter",
            "RawRequest kept = CvvRedactor.redacted(request);",
            "RawRequest kept = request;",
            "gateway.ingest.CardValuesTest#redactsCvvFromRowAndDelivery"),
    JOB_ERROR_RECOVERY(
            "gateway/platform:gateway/runtime/BackgroundJob",
            "} catch (Throwable e) {",
            "} catch (Exception e) {",
            "gateway.runtime.JobSchedulerTest#survivesErrorsAndStrayInterrupts"),
    STALLED_LOOP_DETECTION(
            "gateway:gateway/bootstrap/LoopHealth",
            "age.sinceRound().compareTo(STALLED) > 0;",
            "false;",
            "gateway.bootstrap.LoopHealthTest#oneStalledLoopFailsLiveness"),
    LOCAL_HANDLER_KEY(
            "gateway/core:gateway/local/HandlerInstance",
            "if (!claim(connection, event, sharesLast))",
            "if (key.isEmpty())",
            "gateway.payment.LocalHandlerBookingFlowTest#everyKindOfDeliveryTakesEffectOnce"),
    SILENT_REFUSAL_CHECK(
            "gateway/ledger:gateway/forwarding/RefusalWatch",
            "if (refusals.contains(outcome) || (isDoubtful && isResponseToForgery(outcome, delivery))) {",
            "if (refusals.contains(outcome)) {",
            "gateway.forwarding.RefusalWatchTest#aShopThatRefusesWith204FromTheStartLosesNothing"),
    STATEMENT_UNPACK_LIMIT(
            "gateway/reconcile:gateway/reconcile/statement/Archives",
            "return unpacked > RATIO_FREE_BYTES && unpacked / limits.ratioMax() > packed;",
            "return unpacked < 0;",
            "gateway.reconcile.statement.HostileFilesTest#refusesAGzipBomb"),
    SAGA_CRASH_LIMIT(
            "gateway/saga:gateway/saga/plan/SagaPlanner",
            "if (saga.crashes() >= crashesMax && inFlight.isEmpty()) {",
            "if (saga.crashes() < 0) {",
            "gateway.saga.plan.SagaPlannerTest#holdsSagaAtCrashLimit"),
    CSRF_TOKEN(
            "gateway/admin:gateway/admin/web/AdminDispatcher",
            "        return offered.isPresent() && Secrets.same(offered.get(), Secrets.formToken(call.cookie()));",
            "        return call.cookie() != null;",
            "gateway.admin.console.ConsoleAccessTest#rejectsCrossSiteForms"),
    ACCOUNT_LOCKOUT(
            "gateway/admin:gateway/admin/account/PasswordLoginService",
            "if (user.lockedUntil().map(now::isBefore).orElse(false))",
            "if (user.lockedUntil().map(now::equals).orElse(false))",
            "gateway.admin.console.ConsoleAccessTest#lockoutGrowsWithEachFailure"),
    SECOND_USER_APPROVAL(
            "gateway/admin:gateway/approval/MySqlApprovalStore",
            "if (isRequired && isApproved && isRequestedBy(session, open, actor))",
            "if (isApproved && open.requestedBy().isEmpty())",
            "gateway.admin.console.ConsoleAccessTest#resendNeedsAnotherUsersApproval"),
    AUDIT_ROW_HASH(
            "gateway/platform:gateway/audit/AuditChainStore",
            "boolean isIntact = Arrays.equals(link.own(), link.digest(last, expected));",
            "boolean isIntact = link.own().length > 0;",
            "gateway.audit.AuditChainTest#locatesEachKindOfTampering");

    @SuppressWarnings("ImmutableEnumChecker") // A patch is immutable.
    private final SourcePatch patch;

    private final String test;

    Safeguard(String source, String original, String replacement, String test) {
        this(SourcePatch.of(source, original, replacement), test);
    }

    Safeguard(SourcePatch patch, String test) {
        this.patch = patch;
        this.test = test;
    }

    public SourcePatch patch() {
        return patch;
    }

    /** The test as {@code class#method}, with the class name relative to {@code tallygate}. */
    String testName() {
        return test;
    }

    /** Loads the test so that the classes in the given folder replace the product's. */
    TestMethodRunner test(Path patchedClasses) {
        String[] parts = test.split("#", 2);
        return new TestMethodRunner(new PatchedClasses(patchedClasses).named(parts[0]), parts[1]);
    }
}
