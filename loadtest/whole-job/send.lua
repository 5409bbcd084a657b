-- wrk script: sends whole payments from the file "requests" until the given seconds or number of requests are reached,
-- then waits for the last responses.
-- Each request follows a line with its length and a 1 if it is the first of its payment.
local ffi = require("ffi")
ffi.cdef([[
  typedef struct { long seconds, nanos; } timespec;
  int clock_gettime(int clock, timespec *time);
  int getpid(void);
  int kill(int pid, int signal);
]])
local MONOTONIC, SIGINT = 1, 2
-- A request that never ends keeps a connection quiet.
local IDLE = "POST /"

local requests, time = assert(io.open("requests", "rb")), ffi.new("timespec")
local deadline, limit, isProbed, isOver, thread
sent, answered, acknowledged = 0, 0, 0

local function now()
  ffi.C.clock_gettime(MONOTONIC, time)
  return tonumber(time.seconds) + tonumber(time.nanos) / 1e9
end

local function stopIfDone()
  if isOver and answered >= sent then
    ffi.C.kill(ffi.C.getpid(), SIGINT)
  end
end

function setup(only)
  thread = only
end

function init(arguments)
  deadline = now() + tonumber(arguments[1])
  limit = tonumber(arguments[2])
end

function request()
  if not isProbed then -- wrk parses the first request without sending it
    isProbed = true
    return wrk.format()
  end
  if not isOver then
    local length, isFirst = (requests:read("*l") or ""):match("(%d+) (%d)")
    if length and sent < limit and (isFirst == "0" or now() < deadline) then
      sent = sent + 1
      return requests:read(tonumber(length))
    end
    isOver = true
    stopIfDone()
  end
  return IDLE
end

function response(status)
  if answered < sent then
    answered = answered + 1
    acknowledged = acknowledged + (status < 300 and 1 or 0)
  end
  stopIfDone()
end

function done(summary, latency)
  print(thread:get("sent"), thread:get("acknowledged"), latency:percentile(99) / 1000)
end
