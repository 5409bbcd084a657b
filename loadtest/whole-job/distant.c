/* A library for LD_PRELOAD that gives MariaDB the latency of a managed database in another zone. A proxy would cost CPU time. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdbool.h>
#include <sys/socket.h>
#include <time.h>

static const struct timespec ROUND_TRIP = {.tv_nsec = 1000000}, REPLICATION = {.tv_nsec = 3000000};

#define REAL(function) ({ static typeof(function) *real; real ? real : (real = dlsym(RTLD_NEXT, #function)); })

/* Each connection has a thread, and a request may take several reads. */
static _Thread_local bool is_reading_request;

ssize_t recv(int fd, void *buffer, size_t size, int flags) {
    ssize_t count = REAL(recv)(fd, buffer, size, flags);
    if (count > 0 && !is_reading_request) {
        is_reading_request = true;
        nanosleep(&ROUND_TRIP, NULL);
    }
    return count;
}

ssize_t send(int fd, const void *buffer, size_t size, int flags) {
    is_reading_request = false;
    return REAL(send)(fd, buffer, size, flags);
}

int fsync(int fd) {
    nanosleep(&REPLICATION, NULL);
    return REAL(fsync)(fd);
}

int fdatasync(int fd) {
    nanosleep(&REPLICATION, NULL);
    return REAL(fdatasync)(fd);
}
