/* ECDSA on the curve P-256 with SHA-256, through libcrypto, for the ES256 signatures of wf_jws.c.  A key is only its
 * secret number of 32 bytes, from which each call derives the public point.  JWS writes a signature as r and s side by
 * side, while libcrypto uses DER, so both directions convert. */
#include "wf_es256.h"

#include "wf_error.h"
#include "wf_seal.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <string.h>

enum { POINT = 65 }; /* an uncompressed point: the byte 4, then x and y of 32 bytes each */

static void make_point(const EC_GROUP *group, const BIGNUM *secret, uint8_t point[static POINT])
{
    EC_POINT *public_key = EC_POINT_new(group);
    WF_ASSERT(public_key && EC_POINT_mul(group, public_key, secret, NULL, NULL, NULL) == 1 &&
              EC_POINT_point2oct(group, public_key, POINT_CONVERSION_UNCOMPRESSED, point, POINT,
                                 NULL) == POINT);
    EC_POINT_free(public_key);
}

static EC_GROUP *p256(void)
{
    EC_GROUP *group = EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1);
    WF_ASSERT(group);
    return group;
}

void wf_es256_make(const uint8_t seed[static 32], uint8_t secret[static 32], uint8_t x[static 32],
                   uint8_t y[static 32])
{
    uint8_t label[] = {'E', 'S', '2', '5', '6', 0}, point[POINT];
    EC_GROUP *group = p256();
    BIGNUM *number = BN_secure_new();
    WF_ASSERT(number);
    do { /* about one seed in 2^32 needs a retry to get below the group order */
        wf_hmac(seed, (struct wf_bytes){label, sizeof label}, secret);
        label[sizeof label - 1]++;
        WF_ASSERT(BN_bin2bn(secret, 32, number));
    } while (BN_is_zero(number) || BN_cmp(number, EC_GROUP_get0_order(group)) >= 0);
    make_point(group, number, point);
    memcpy(x, point + 1, 32);
    memcpy(y, point + 33, 32);
    BN_clear_free(number);
    EC_GROUP_free(group);
}

static EVP_PKEY *open_key(const uint8_t secret[static 32])
{
    uint8_t point[POINT];
    EVP_PKEY *key = NULL;
    EC_GROUP *group = p256();
    BIGNUM *number = BN_secure_new();
    OSSL_PARAM_BLD *builder = OSSL_PARAM_BLD_new();
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new_from_name(NULL, "EC", NULL);
    WF_ASSERT(number && builder && context && BN_bin2bn(secret, 32, number));
    make_point(group, number, point);
    WF_ASSERT(OSSL_PARAM_BLD_push_utf8_string(builder, OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0) &&
              OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_PRIV_KEY, number) &&
              OSSL_PARAM_BLD_push_octet_string(builder, OSSL_PKEY_PARAM_PUB_KEY, point, POINT));
    OSSL_PARAM *parameters = OSSL_PARAM_BLD_to_param(builder);
    WF_ASSERT(parameters && EVP_PKEY_fromdata_init(context) == 1 &&
              EVP_PKEY_fromdata(context, &key, EVP_PKEY_KEYPAIR, parameters) == 1);
    OSSL_PARAM_free(parameters);
    EVP_PKEY_CTX_free(context);
    OSSL_PARAM_BLD_free(builder);
    BN_clear_free(number);
    EC_GROUP_free(group);
    return key;
}

void wf_es256_sign(const uint8_t secret[static 32], struct wf_bytes text,
                   uint8_t signature[static 64])
{
    uint8_t der[80];
    const uint8_t *at = der;
    size_t length = sizeof der;
    EVP_PKEY *key = open_key(secret);
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    WF_ASSERT(context && EVP_DigestSignInit(context, NULL, EVP_sha256(), NULL, key) == 1 &&
              EVP_DigestSign(context, der, &length, text.data, text.length) == 1);
    ECDSA_SIG *pair = d2i_ECDSA_SIG(NULL, &at, (long)length);
    WF_ASSERT(pair && BN_bn2binpad(ECDSA_SIG_get0_r(pair), signature, 32) == 32 &&
              BN_bn2binpad(ECDSA_SIG_get0_s(pair), signature + 32, 32) == 32);
    ECDSA_SIG_free(pair);
    EVP_MD_CTX_free(context);
    EVP_PKEY_free(key);
}

bool wf_es256_verify(const uint8_t secret[static 32], struct wf_bytes text,
                     const uint8_t signature[static 64])
{
    uint8_t der[80], *end = der;
    EVP_PKEY *key = open_key(secret);
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    ECDSA_SIG *pair = ECDSA_SIG_new();
    WF_ASSERT(context && pair &&
              ECDSA_SIG_set0(pair, BN_bin2bn(signature, 32, NULL),
                             BN_bin2bn(signature + 32, 32, NULL)) == 1);
    bool is_ours = i2d_ECDSA_SIG(pair, &end) > 0 &&
                   EVP_DigestVerifyInit(context, NULL, EVP_sha256(), NULL, key) == 1 &&
                   EVP_DigestVerify(context, der, (size_t)(end - der), text.data, text.length) == 1;
    ECDSA_SIG_free(pair);
    EVP_MD_CTX_free(context);
    EVP_PKEY_free(key);
    return is_ours;
}
