/* SPDX-License-Identifier: MIT */
/* How fast somebody who has a tracker's database tries passwords, on one core.
 */
#include "config.h"

#include <stdio.h>
#include <time.h>

#include "trust/account.h"

enum { GUESSES = 20 };

static int guess(int number, struct account_secret *out)
{
    static const uint8_t pin[32] = {1};
    char password[32];

    snprintf(password, sizeof password, "password%d", number);
    return account_secret(password, pin, "anna", out);
}

int main(void)
{
    uint8_t seed[ACCOUNT_SEED] = {2}, box[ACCOUNT_BOX];
    struct account_secret secret;
    clock_t began;
    double rate;
    int count = 0;

    if (guess(GUESSES, &secret) < 0) {
        return 1;
    }
    account_seal(seed, &secret, box);
    began = clock();
    do {
        if (guess(++count, &secret) < 0) {
            return 1;
        }
    } while (account_open(box, &secret, seed) < 0);
    rate = count * (double)CLOCKS_PER_SEC / (double)(clock() - began);
    printf("%.1f guesses a second and core; ten million take 64 cores %.1f h\n",
           rate, 1e7 / 64 / rate / 3600);
    return 0;
}
