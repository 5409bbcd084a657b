package tallygate.gateway.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.Mention;
import tallygate.gateway.json.PlainJson;
import tallygate.signature.Hmac;

/**
 * Chat services with webhook bots. Formats follow Slack's "Sending messages using incoming webhooks" and the bot guides
 * of DingTalk, Feishu and WeCom.
 */
public enum ChatKind {
    SLACK {
        @Override
        ObjectNode body(String title, String text, String secret, Instant now) {
            return PlainJson.MAPPER.createObjectNode().put("text", text).put("mrkdwn", false);
        }

        @Override
        String escape(String text) {
            // Slack-compatible services, such as Mattermost, also read a bare @channel.
            return text.replace("&", "&amp;")
                    .replace("<", "&lt;")
                    .replace(">", "&gt;")
                    .replace('@', '＠');
        }

        // Slack documents mentions only for formatted text.
        @Override
        void addMentions(ObjectNode body, List<Mention> mentions) {
            prepend(body.put("mrkdwn", true), "text", "\n", mentions, mention -> switch (mention.type()) {
                case ALL -> "<!channel>";
                case GROUP -> "<!subteam^" + mention.id() + ">";
                case USER, MOBILE -> "<@" + mention.id() + ">";
            });
        }

        @Override
        boolean isAccepted(int status, byte[] response) {
            return status == 200;
        }
    },
    DINGTALK {
        @Override
        ObjectNode body(String title, String text, String secret, Instant now) {
            ObjectNode body = PlainJson.MAPPER.createObjectNode().put("msgtype", "markdown");
            body.putObject("markdown").put("title", title).put("text", text.replace("\n", "\n\n"));
            return body;
        }

        // A person must be named both in "at" and in the text.
        @Override
        void addMentions(ObjectNode body, List<Mention> mentions) {
            ObjectNode at = body.putObject("at")
                    .put("isAtAll", !ids(mentions, Mention.Type.ALL).isEmpty());
            at.set("atMobiles", ids(mentions, Mention.Type.MOBILE));
            at.set("atUserIds", ids(mentions, Mention.Type.USER));
            prepend(
                    body.withObjectProperty("markdown"),
                    "text",
                    "\n\n",
                    mentions,
                    mention -> mention.type() == Mention.Type.ALL ? "@所有人" : "@" + mention.id());
        }

        @Override
        URI url(URI webhook, String secret, Instant now) {
            if (secret.isEmpty()) {
                return webhook;
            }
            String time = Long.toString(now.toEpochMilli());
            String sign = sign(secret, time + "\n" + secret);
            String more = "timestamp=" + time + "&sign=" + URLEncoder.encode(sign, StandardCharsets.UTF_8);
            return URI.create(webhook + (webhook.getRawQuery() == null ? "?" : "&") + more);
        }
    },
    FEISHU {
        @Override
        ObjectNode body(String title, String text, String secret, Instant now) {
            ObjectNode body = PlainJson.MAPPER.createObjectNode().put("msg_type", "text");
            body.putObject("content").put("text", text);
            if (!secret.isEmpty()) {
                String time = Long.toString(now.getEpochSecond());
                // Feishu uses the string to sign as the HMAC key, over an empty message.
                body.put("timestamp", time).put("sign", sign(time + "\n" + secret, ""));
            }
            return body;
        }

        // Feishu shows a person's name in place of the tag's content.
        @Override
        void addMentions(ObjectNode body, List<Mention> mentions) {
            prepend(
                    body.withObjectProperty("content"),
                    "text",
                    "\n",
                    mentions,
                    mention -> "<at user_id=\"%1$s\">%1$s</at>".formatted(mention.id()));
        }

        @Override
        boolean isAccepted(int status, byte[] response) {
            return isZero(status, response, "code") || isZero(status, response, "StatusCode");
        }
    },
    WECOM {
        @Override
        int maxTextBytes(boolean hasMentions) {
            return hasMentions ? 2048 : 4096;
        }

        // Markdown can mention neither everyone nor a mobile number, so the message becomes a text.
        @Override
        void addMentions(ObjectNode body, List<Mention> mentions) {
            ObjectNode text = body.put("msgtype", "text").putObject("text");
            text.set("content", body.remove("markdown").get("content"));
            ArrayNode users = ids(mentions, Mention.Type.USER);
            text.set("mentioned_list", ids(mentions, Mention.Type.ALL).isEmpty() ? users : users.add("@all"));
            text.set("mentioned_mobile_list", ids(mentions, Mention.Type.MOBILE));
        }

        @Override
        ObjectNode body(String title, String text, String secret, Instant now) {
            ObjectNode body = PlainJson.MAPPER.createObjectNode().put("msgtype", "markdown");
            body.putObject("markdown").put("content", text);
            return body;
        }
    };

    private static final Pattern MARKUP = Pattern.compile("[<>\\[\\]*`~@]|^#|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");
    /** DingTalk has one code for all of a bot's security settings. */
    private static final String DINGTALK_SECURITY = "errcode 310000";

    private static final int FULL_WIDTH_OFFSET = '＜' - '<';

    abstract ObjectNode body(String title, String text, String secret, Instant now);

    /** Changes a body so that it notifies these people, of whom there is at least one. */
    abstract void addMentions(ObjectNode body, List<Mention> mentions);

    boolean isAccepted(int status, byte[] response) {
        return isZero(status, response, "errcode");
    }

    URI url(URI webhook, String secret, Instant now) {
        return webhook;
    }

    /**
     * Keeps untrusted text from becoming a link, a mention or formatting. These services document no escapes, so markup
     * characters become their full-width forms. An underscore inside a word, as in an event id, is no markup.
     */
    String escape(String text) {
        return MARKUP.matcher(text)
                .replaceAll(found -> Character.toString(found.group().charAt(0) + FULL_WIDTH_OFFSET));
    }

    /** Leaves room for markup, mentions and JSON escapes within DingTalk's limit of 20,000 bytes per request. */
    int maxTextBytes(boolean hasMentions) {
        return 12_000;
    }

    /** As much of the text as the bot accepts. */
    String cut(String text, boolean hasMentions) {
        CharBuffer rest = CharBuffer.wrap(text);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(rest, ByteBuffer.allocate(maxTextBytes(hasMentions)), true);
        return text.substring(0, rest.position());
    }

    /** The bot's error code, which tells a wrong token from a rate limit. Its message may echo the token. */
    static Sentence errorCode(byte[] response) {
        try {
            JsonNode body = PlainJson.MAPPER.readTree(response);
            return Stream.of("errcode", "code", "StatusCode")
                    .filter(field -> body.path(field).isIntegralNumber())
                    .map(field -> field + " " + body.path(field))
                    .findFirst()
                    .map(code -> code.equals(DINGTALK_SECURITY)
                            ? Sentence.of("outcome.channel.dingtalk-security", code)
                            : Sentence.verbatim(code))
                    .orElse(Sentence.of("outcome.channel.no-code"));
        } catch (IOException _) {
            // Slack responds with a bare word, such as invalid_token.
            String word = new String(response, StandardCharsets.UTF_8).strip();
            return word.matches("[a-z_]{1,40}") ? Sentence.verbatim(word) : Sentence.of("outcome.channel.no-code");
        }
    }

    private static void prepend(
            ObjectNode parent, String field, String lineBreak, List<Mention> mentions, Function<Mention, String> form) {
        String line = mentions.stream().map(form).collect(Collectors.joining(" "));
        parent.put(field, line + " " + lineBreak + parent.path(field).asText());
    }

    private static ArrayNode ids(List<Mention> mentions, Mention.Type type) {
        ArrayNode ids = PlainJson.MAPPER.createArrayNode();
        mentions.stream().filter(mention -> mention.type() == type).forEach(mention -> ids.add(mention.id()));
        return ids;
    }

    private static boolean isZero(int status, byte[] response, String field) {
        try {
            JsonNode code = PlainJson.MAPPER.readTree(response).path(field);
            return status == 200 && code.isIntegralNumber() && code.longValue() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static String sign(String key, String text) {
        return Base64.getEncoder()
                .encodeToString(Hmac.Hash.SHA256
                        .keyed(key.getBytes(StandardCharsets.UTF_8))
                        .of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
