package tallygate.gateway.http.codec;

/** The result of parsing a request head. */
public sealed interface Head permits RequestHead, HttpRejection {}
