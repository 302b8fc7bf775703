using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The signed, short-lived values of the login cookie.</summary>
/// <remarks>
/// A value has the form <c>TOKEN-ID.EXPIRY.SIGNATURE</c>, with the expiry in Unix seconds. The signature is the
/// HMAC-SHA256 of the token's hash and the expiry, under a random key that all silos share through the store.
/// The value reveals nothing about the token. Forging one requires both the store's key and the tokens file.
/// A session ends early when its token expires or is revoked.
/// </remarks>
/// <param name="access">The accepted tokens.</param>
/// <param name="store">The store that holds the signing key.</param>
/// <param name="time">The clock.</param>
public sealed class LoginSessions(AcceptedTokens access, ILoginKeyStore store, TimeProvider time)
{
    /// <summary>The path of the login page.</summary>
    public const string LoginPath = "/login";

    /// <summary>The name of the session cookie.</summary>
    public const string CookieName = "scenariogrid-session";

    /// <summary>The time from a login to the end of its session.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(2);

    /// <summary>
    /// The key is read again at this interval, so that silos agree on it after the job store is restored from a backup.
    /// </summary>
    private static readonly TimeSpan KeyRefreshInterval = TimeSpan.FromMinutes(1);

    private CachedKey? _key;

    /// <summary>Starts a session for a token that was accepted.</summary>
    /// <returns>The value of the cookie.</returns>
    /// <exception cref="GridException">STORE_DOWN: the key has never been read and the store is down.</exception>
    public async Task<string> CreateAsync(TokenEntry token)
    {
        var expiry = (time.GetUtcNow() + Lifetime).ToUnixTimeSeconds();
        return Sign(await GetKeyAsync(), token, expiry);
    }

    /// <summary>Returns the token of a session, or null if the value is malformed, forged, expired or revoked.
    /// </summary>
    /// <exception cref="GridException">STORE_DOWN: the key has never been read and the store is down.</exception>
    public async Task<TokenEntry?> ValidateAsync(string value)
    {
        if (value.Split('.') is not [var tokenId, var expiryText, _]
            || !long.TryParse(expiryText, NumberStyles.None, CultureInfo.InvariantCulture, out var expiry)
            || expiry <= time.GetUtcNow().ToUnixTimeSeconds()
            || access.Tokens?.FindById(tokenId) is not { } token)
        {
            return null;
        }

        var expected = Encoding.UTF8.GetBytes(Sign(await GetKeyAsync(), token, expiry));
        return CryptographicOperations.FixedTimeEquals(expected, Encoding.UTF8.GetBytes(value)) ? token : null;
    }

    private static string Sign(byte[] key, TokenEntry token, long expiry)
    {
        var claims = FormattableString.Invariant($"{token.Id}.{expiry}");
        byte[] message = [.. token.Hash, .. Encoding.UTF8.GetBytes(claims)];
        return $"{claims}.{Base64Url.EncodeToString(HMACSHA256.HashData(key, message))}";
    }

    private async Task<byte[]> GetKeyAsync()
    {
        var cached = _key;
        if (cached is not null && time.GetElapsedTime(cached.ReadAt) < KeyRefreshInterval)
        {
            return cached.Value;
        }

        byte[] key;
        try
        {
            key = await store.ReadOrCreateKeyAsync();
        }
        catch (StoreException e)
        {
            // Operators need the pages most while the store is down.
            key = cached?.Value ?? throw new GridException(GridErrorCode.StoreDown, e.Message);
        }

        _key = new CachedKey(key, time.GetTimestamp());
        return key;
    }

    private sealed record CachedKey(byte[] Value, long ReadAt);
}
