using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The signed, short-lived values of the login cookie.</summary>
/// <remarks>
/// A value has the form <c>TOKEN-ID.EXPIRY.BROWSER.VERSION.SIGNATURE</c>, with the expiry in Unix seconds. The
/// signature is the HMAC-SHA256 of the token's hash and the other parts, under a random key that all silos share.
/// The value reveals nothing about the token. Forging one requires both the store's key and the tokens file.
/// A session ends early when its browser logs out, or when its token expires or is revoked.
/// </remarks>
/// <param name="access">The accepted tokens.</param>
/// <param name="store">The store that holds the signing key and the logouts.</param>
/// <param name="time">The clock.</param>
public sealed class LoginSessions(AcceptedTokens access, ILoginStore store, TimeProvider time)
{
    /// <summary>The path of the login page.</summary>
    public const string LoginPath = "/login";

    /// <summary>The name of the session cookie.</summary>
    public const string CookieName = "scenariogrid-session";

    /// <summary>The time from a login to the end of its session.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(2);

    /// <summary>The time for which requests do not wait for a store that has just failed.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    private Reading? _last;

    /// <summary>Starts a session for a token that was accepted.</summary>
    /// <returns>The value of the cookie.</returns>
    /// <exception cref="GridException">STORE_DOWN: the store has never been read and is down.</exception>
    public async Task<string> CreateAsync(TokenEntry token, string browser)
    {
        var state = await ReadStateAsync();
        var expiry = (time.GetUtcNow() + Lifetime).ToUnixTimeSeconds();
        return Sign(state.Key, new LoginSession(token, browser, state.Version), expiry);
    }

    /// <summary>Returns the session of a cookie, or null if the value is malformed or forged, or it has ended.
    /// </summary>
    /// <exception cref="GridException">STORE_DOWN: the store has never been read and is down.</exception>
    public async Task<LoginSession?> ValidateAsync(string value)
    {
        if (value.Split('.') is not [var tokenId, var expiryText, var browser, var versionText, _]
            || !TryParse(expiryText, out var expiry) || !TryParse(versionText, out var version)
            || expiry <= time.GetUtcNow().ToUnixTimeSeconds() || access.FindById(tokenId) is not { } token)
        {
            return null;
        }

        var state = await ReadStateAsync();
        var session = new LoginSession(token, browser, version);
        var expected = Encoding.UTF8.GetBytes(Sign(state.Key, session, expiry));
        var isSigned = CryptographicOperations.FixedTimeEquals(expected, Encoding.UTF8.GetBytes(value));
        return isSigned && !state.HasEnded(session) ? session : null;
    }

    /// <summary>Returns true if a session that was accepted earlier has been logged out since.</summary>
    public async Task<bool> HasEndedAsync(LoginSession session) => (await ReadStateAsync()).HasEnded(session);

    /// <summary>Ends all sessions of a browser, on every silo.</summary>
    /// <param name="browser">The id of the browser.</param>
    /// <param name="tokenId">The token of the session that logs out, or null if that session has ended.</param>
    /// <exception cref="GridException">The logout was not stored.</exception>
    public async Task EndAsync(string browser, string? tokenId)
    {
        try
        {
            while (true)
            {
                var state = await store.ReadAsync();
                var logouts = state.AddLogout(browser, tokenId, time.GetUtcNow());
                if (await store.TryWriteAsync(state.Version, logouts))
                {
                    _last = new Reading(new LoginState(state.Key, state.Version + 1, logouts), FailedAt: null);
                    return;
                }
            }
        }
        catch (StoreException)
        {
            throw new GridException(GridErrorCode.StoreDown,
                "the job store is unavailable, so your sessions have not ended; log out again, or revoke the token");
        }
    }

    private static bool TryParse(string text, out long number) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);

    private static string Sign(byte[] key, LoginSession session, long expiry)
    {
        var claims = FormattableString.Invariant($"{session.Token.Id}.{expiry}.{session.Browser}.{session.Version}");
        byte[] message = [.. session.Token.Hash, .. Encoding.UTF8.GetBytes(claims)];
        return $"{claims}.{Base64Url.EncodeToString(HMACSHA256.HashData(key, message))}";
    }

    /// <summary>Reads the state for every request, so that a logout at another silo takes effect at once.</summary>
    private async Task<LoginState> ReadStateAsync()
    {
        if (_last is { FailedAt: { } failedAt } failed && time.GetElapsedTime(failedAt) < RetryInterval)
        {
            return failed.State;
        }

        Reading reading;
        try
        {
            reading = new Reading(await store.ReadAsync(), FailedAt: null);
        }
        catch (StoreException e)
        {
            // Operators need the pages most while the store is down.
            var known = _last?.State ?? throw new GridException(GridErrorCode.StoreDown, e.Message);
            reading = new Reading(known, time.GetTimestamp());
        }

        _last = reading;
        return reading.State;
    }

    private sealed record Reading(LoginState State, long? FailedAt);
}
