<configuration>
  <!-- short commands and the end of serve write what is left -->
  <shutdownHook class="ch.qos.logback.core.hook.DefaultShutdownHook"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="net.logstash.logback.encoder.LogstashEncoder">
      <findAndRegisterJacksonModules>false</findAndRegisterJacksonModules>
      <timeZone>UTC</timeZone>
      <timestampPattern>yyyy-MM-dd'T'HH:mm:ss.SSS'Z'</timestampPattern>
      <fieldNames>
        <timestamp>time</timestamp>
        <version>[ignore]</version>
        <levelValue>[ignore]</levelValue>
      </fieldNames>
      <!-- What moves the cursor, colours a terminal or turns the direction of text, beyond what JSON itself escapes. -->
      <jsonFactoryDecorator class="net.logstash.logback.decorate.CharacterEscapesJsonFactoryDecorator">
        <escape><targetCharacterCode>127</targetCharacterCode><escapeSequence>\u007f</escapeSequence></escape>
        <escape><targetCharacterCode>132</targetCharacterCode><escapeSequence>\u0084</escapeSequence></escape>
        <escape><targetCharacterCode>133</targetCharacterCode><escapeSequence>\u0085</escapeSequence></escape>
        <escape><targetCharacterCode>136</targetCharacterCode><escapeSequence>\u0088</escapeSequence></escape>
        <escape><targetCharacterCode>141</targetCharacterCode><escapeSequence>\u008d</escapeSequence></escape>
        <escape><targetCharacterCode>142</targetCharacterCode><escapeSequence>\u008e</escapeSequence></escape>
        <escape><targetCharacterCode>143</targetCharacterCode><escapeSequence>\u008f</escapeSequence></escape>
        <escape><targetCharacterCode>144</targetCharacterCode><escapeSequence>\u0090</escapeSequence></escape>
        <escape><targetCharacterCode>152</targetCharacterCode><escapeSequence>\u0098</escapeSequence></escape>
        <escape><targetCharacterCode>155</targetCharacterCode><escapeSequence>\u009b</escapeSequence></escape>
        <escape><targetCharacterCode>156</targetCharacterCode><escapeSequence>\u009c</escapeSequence></escape>
        <escape><targetCharacterCode>157</targetCharacterCode><escapeSequence>\u009d</escapeSequence></escape>
        <escape><targetCharacterCode>158</targetCharacterCode><escapeSequence>\u009e</escapeSequence></escape>
        <escape><targetCharacterCode>159</targetCharacterCode><escapeSequence>\u009f</escapeSequence></escape>
        <escape><targetCharacterCode>8206</targetCharacterCode><escapeSequence>\u200e</escapeSequence></escape>
        <escape><targetCharacterCode>8207</targetCharacterCode><escapeSequence>\u200f</escapeSequence></escape>
        <escape><targetCharacterCode>8232</targetCharacterCode><escapeSequence>\u2028</escapeSequence></escape>
        <escape><targetCharacterCode>8233</targetCharacterCode><escapeSequence>\u2029</escapeSequence></escape>
        <escape><targetCharacterCode>8234</targetCharacterCode><escapeSequence>\u202a</escapeSequence></escape>
        <escape><targetCharacterCode>8235</targetCharacterCode><escapeSequence>\u202b</escapeSequence></escape>
        <escape><targetCharacterCode>8236</targetCharacterCode><escapeSequence>\u202c</escapeSequence></escape>
        <escape><targetCharacterCode>8237</targetCharacterCode><escapeSequence>\u202d</escapeSequence></escape>
        <escape><targetCharacterCode>8238</targetCharacterCode><escapeSequence>\u202e</escapeSequence></escape>
        <escape><targetCharacterCode>8294</targetCharacterCode><escapeSequence>\u2066</escapeSequence></escape>
        <escape><targetCharacterCode>8295</targetCharacterCode><escapeSequence>\u2067</escapeSequence></escape>
        <escape><targetCharacterCode>8296</targetCharacterCode><escapeSequence>\u2068</escapeSequence></escape>
        <escape><targetCharacterCode>8297</targetCharacterCode><escapeSequence>\u2069</escapeSequence></escape>
      </jsonFactoryDecorator>
    </encoder>
  </appender>
  <!-- a reader of the log that stands still holds up no callback -->
  <appender name="PATIENT" class="tallygate.gateway.runtime.DroppingAsyncAppender"><appender-ref ref="STDERR"/></appender>
  <logger name="org.apache.kafka" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="com.zaxxer.hikari" level="WARN"/>
  <!-- It prints a stack trace for each statement that loses its connection, even to a stop. The caller reports that failure. -->
  <logger name="com.zaxxer.hikari.pool.ProxyConnection" level="ERROR"/>
  <!-- The demo lowers the level of the other loggers. -->
  <logger name="tallygate.gateway.runtime.TrafficLog" level="${TALLYGATE_LOG_LEVEL:-INFO}"/>
  <root level="${TALLYGATE_LOG_LEVEL:-INFO}"><appender-ref ref="PATIENT"/></root>
</configuration>
