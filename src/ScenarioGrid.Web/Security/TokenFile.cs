using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Web.Security;

/// <summary>The tokens that the silo accepts: lines of <c>name role sha256hex expiry</c>.</summary>
/// <remarks>
/// The file is read again at most once a second, so deleting a line revokes its token within a second. A line that
/// is malformed grants nothing, and neither does a missing file.
/// </remarks>
public sealed class TokenFile
{
    /// <summary>The prefix of every token. It lets secret scanners recognise a leaked token.</summary>
    public const string Prefix = "sg_";

    private const int TokenBytes = 32;
    private const string ExpiryFormat = "yyyy-MM-ddTHH:mm:ssZ";
    private static readonly TimeSpan ReloadInterval = TimeSpan.FromSeconds(1);

    private readonly string _file;
    private readonly TimeProvider _time;
    private readonly Action<string> _warn;
    private readonly Lock _lock = new();
    private TokenEntry[] _entries = [];
    private string _text = "";
    private long _readAt;

    /// <summary>Reads a tokens file.</summary>
    /// <param name="file">The path of the file.</param>
    /// <param name="time">The clock for reloading and for expiry.</param>
    /// <param name="warn">Receives the problems that are found whenever the file changes.</param>
    public TokenFile(string file, TimeProvider time, Action<string> warn)
    {
        _file = file;
        _time = time;
        _warn = warn;
        Reload();
    }

    /// <summary>Creates a random token and the line that adds it to a tokens file.</summary>
    /// <param name="name">The user name: at most 64 letters, digits, '.', '_' and '-'.</param>
    /// <param name="role">The user's permissions.</param>
    /// <param name="expiry">The time at which the token expires.</param>
    /// <returns>The token, which is not stored anywhere, and the line.</returns>
    /// <exception cref="ArgumentException">The name is not valid.</exception>
    public static (string Token, string Line) CreateToken(string name, Role role, DateTimeOffset expiry)
    {
        if (!SafeName.IsValid(name))
        {
            throw new ArgumentException($"'{name}' is not a valid name: {SafeName.Rule}", nameof(name));
        }

        var token = Prefix + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(TokenBytes));
        var until = expiry.UtcDateTime.ToString(ExpiryFormat, CultureInfo.InvariantCulture);
        return (token, $"{name} {RoleName(role)} {Convert.ToHexStringLower(ComputeHash(token))} {until}");
    }

    /// <summary>Gives the local user a new token in a tokens file, and returns it. Other users keep theirs.</summary>
    public static string CreateForLocalUser(string file)
    {
        var expiry = TimeProvider.System.GetUtcNow().AddYears(100);
        var (token, line) = CreateToken(Caller.Local.Name, Caller.Local.Role, expiry);
        var others = (SecretFile.Read(file)?.Split('\n') ?? [])
            .Where(other => !other.StartsWith($"{Caller.Local.Name} ", StringComparison.Ordinal));
        SecretFile.Write(file, string.Join('\n', others.Prepend(line)));
        return token;
    }

    /// <summary>Checks a tokens file. Returns a description of the first problem, or null.</summary>
    public static string? Validate(string file)
    {
        if (SecretFile.CheckWriteProtected(file) is { } problem)
        {
            return problem;
        }

        _ = Parse(BoundedFile.ReadAllText(file), file, out var problems);
        return problems.FirstOrDefault();
    }

    /// <summary>Returns the entry for a token, or null if the token is unknown or has expired.</summary>
    /// <remarks>Every entry is compared in constant time, so the duration reveals nothing about the token.</remarks>
    public TokenEntry? Find(string token)
    {
        var hash = ComputeHash(token);
        TokenEntry? found = null;
        foreach (var entry in GetEntries())
        {
            if (CryptographicOperations.FixedTimeEquals(entry.Hash, hash))
            {
                found = entry;
            }
        }

        return found is not null && found.Expiry > _time.GetUtcNow() ? found : null;
    }

    /// <summary>Returns the entry with an ID, or null if it was revoked or has expired.</summary>
    /// <remarks>An ID is not a secret, so finding an entry does not authenticate a caller.</remarks>
    public TokenEntry? FindById(string id) =>
        GetEntries().LastOrDefault(e => e.Id == id) is { } entry && entry.Expiry > _time.GetUtcNow() ? entry : null;

    /// <summary>Returns the name of a role as written in files and messages.</summary>
    public static string RoleName(Role role) => role.ToString().ToLowerInvariant();

    private static byte[] ComputeHash(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));

    private TokenEntry[] GetEntries()
    {
        lock (_lock)
        {
            if (_time.GetElapsedTime(_readAt) >= ReloadInterval)
            {
                Reload();
            }

            return _entries;
        }
    }

    private void Reload()
    {
        _readAt = _time.GetTimestamp();
        string text;
        try
        {
            text = BoundedFile.ReadAllText(_file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            text = "";
            if (_text.Length > 0)
            {
                _warn($"{_file} cannot be read, so no token is accepted: {e.Message}");
            }
        }

        if (text != _text || text.Length == 0)
        {
            _text = text;
            _entries = Parse(text, _file, out var problems);
            problems.ForEach(_warn);
        }
    }

    private static TokenEntry[] Parse(string text, string file, out List<string> problems)
    {
        var entries = new List<TokenEntry>();
        problems = [];
        var number = 0;
        foreach (var line in text.Split('\n'))
        {
            number++;
            var words = line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0 || words[0].StartsWith('#'))
            {
                continue;
            }

            if (ParseEntry(words) is { } entry)
            {
                entries.Add(entry);
            }
            else
            {
                problems.Add($"{file}:{number}: a line must be: name viewer|submitter|operator sha256hex expiry "
                    + "(such as 2027-01-31T00:00:00Z)");
            }
        }

        return [.. entries];
    }

    private static TokenEntry? ParseEntry(string[] words)
    {
        if (words is not [var name, var roleText, var hash, var expiryText] || !SafeName.IsValid(name))
        {
            return null;
        }

        var roles = Enum.GetValues<Role>().Where(role => RoleName(role) == roleText).ToArray();
        var isHashValid = hash.Length == 2 * SHA256.HashSizeInBytes && hash.All(char.IsAsciiHexDigit);
        var isExpiryValid = DateTimeOffset.TryParseExact(
            expiryText, ExpiryFormat, CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal, out var expiry);
        return roles.Length == 1 && isHashValid && isExpiryValid
            ? new(name, roles[0], Convert.FromHexString(hash), expiry)
            : null;
    }
}
