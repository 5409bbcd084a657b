package tallygate.callback.spring;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.Objects;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.function.ServerResponse;

/** What the starter responds with. */
record Response(int status, byte[] json) {
    Response(int status) {
        this(status, new byte[0]);
    }

    /**
     * Commits the container's own response, which no converter, interceptor or filter of the application can change
     * afterwards.
     */
    ServerResponse send() throws IOException {
        var attributes = (ServletRequestAttributes) RequestContextHolder.currentRequestAttributes();
        HttpServletResponse response = Objects.requireNonNull(attributes.getResponse());
        while (response instanceof HttpServletResponseWrapper wrapper) {
            response = (HttpServletResponse) wrapper.getResponse();
        }
        response.setStatus(status);
        response.setContentLength(json.length);
        if (json.length > 0) {
            response.setContentType("application/json");
            response.getOutputStream().write(json);
        }
        response.flushBuffer();
        return ServerResponse.status(status).build();
    }
}
