package tallygate.callback.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/** Writes a saga step's result with the application's mapper: Jackson 3 on Spring Boot 4, and Jackson 2 before. */
@FunctionalInterface
interface ResultWriter {
    String write(Object result);

    static ResultWriter of(BeanFactory beans) {
        ResultWriter jackson3 =
                ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", ResultWriter.class.getClassLoader())
                        ? Jackson3.of(beans)
                        : null;
        if (jackson3 != null) {
            return jackson3;
        }
        ObjectMapper mapper = beans.getBeanProvider(ObjectMapper.class)
                .getIfUnique(() -> new ObjectMapper()
                        .findAndRegisterModules()
                        .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS));
        return result -> mapper.valueToTree(result).toString();
    }

    /** Loaded only where Jackson 3 is. */
    final class Jackson3 {
        private Jackson3() {}

        static @Nullable ResultWriter of(BeanFactory beans) {
            var own = beans.getBeanProvider(tools.jackson.databind.ObjectMapper.class)
                    .getIfUnique();
            if (own == null && beans.getBeanProvider(ObjectMapper.class).getIfUnique() != null) {
                return null;
            }
            // A result may hold parts of the request's input, which is a tree of Jackson 2.
            var trees = new SimpleModule().addSerializer(JsonNode.class, new ValueSerializer<JsonNode>() {
                @Override
                public void serialize(JsonNode tree, JsonGenerator out, SerializationContext context) {
                    out.writeRawValue(tree.toString());
                }
            });
            return (own == null ? new tools.jackson.databind.ObjectMapper() : own)
                    .rebuild()
                    .addModule(trees)
                    .build()::writeValueAsString;
        }
    }
}
