using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace ScenarioGrid.Web.Security;

/// <summary>The one-time secrets with which a link logs a browser in at this silo.</summary>
/// <param name="time">The clock.</param>
internal sealed class LoginSecrets(TimeProvider time)
{
    /// <summary>The number of unused secrets per token. A further one replaces the oldest.</summary>
    private const int MaxPerToken = 64;

    private const int SecretBytes = 32;

    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    private readonly List<Entry> _unused = [];
    private readonly Lock _lock = new();

    /// <summary>Creates a secret that stands for a token.</summary>
    public string Create(string tokenId)
    {
        var secret = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));
        lock (_lock)
        {
            _unused.RemoveAll(entry => entry.Expiry <= time.GetUtcNow());
            if (_unused.FindAll(entry => entry.TokenId == tokenId) is { Count: >= MaxPerToken } own)
            {
                _unused.Remove(own[0]);
            }

            _unused.Add(new Entry(Encoding.UTF8.GetBytes(secret), tokenId, time.GetUtcNow() + Lifetime));
        }

        return secret;
    }

    /// <summary>Uses up a secret and returns the id of its token, or null if it is unknown or has expired.</summary>
    public string? Redeem(string secret)
    {
        var given = Encoding.UTF8.GetBytes(secret);
        lock (_lock)
        {
            var found = _unused.Find(entry => CryptographicOperations.FixedTimeEquals(entry.Secret, given));
            return found is not null && _unused.Remove(found) && found.Expiry > time.GetUtcNow() ? found.TokenId : null;
        }
    }

    private sealed record Entry(byte[] Secret, string TokenId, DateTimeOffset Expiry);
}
