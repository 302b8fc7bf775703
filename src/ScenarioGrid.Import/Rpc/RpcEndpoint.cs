using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Import.Rpc;

/// <summary>The URL of a JSON-RPC node. It usually contains a key, so it is never shown.</summary>
public sealed partial class RpcEndpoint
{
    private const int MaxLength = 2048;
    private const int MaxShownLength = 200;

    /// <summary>The length from which a piece of a key is hidden, and from which a word with a digit may be a key.
    /// </summary>
    private const int PieceLength = 8;

    /// <summary>The length from which any word may be a key.</summary>
    private const int KeyLength = 16;

    /// <summary>Shorter words of a URL, such as "v3" or "main", are not secret.</summary>
    private const int MinSecretLength = 5;

    /// <summary>The pieces of the words that look like keys.</summary>
    private readonly string[] _keyPieces;

    /// <summary>Those pieces, the host and all words of the credentials, the path and the query.</summary>
    private readonly string[] _secrets;

    private RpcEndpoint(Uri url)
    {
        Url = url;
        var userInfo = Uri.UnescapeDataString(url.UserInfo);
        if (userInfo.Length > 0)
        {
            BasicCredentials = Convert.ToBase64String(
                Encoding.UTF8.GetBytes(userInfo.Contains(':', StringComparison.Ordinal) ? userInfo : userInfo + ":"));
        }

        // The key may be in any part after the scheme, including the host, and a node may repeat it in any form.
        string[] forms = [url.OriginalString, url.AbsoluteUri, Uri.UnescapeDataString(url.OriginalString)];
        var words = forms.SelectMany(form => Separator().Split(form)).Append(BasicCredentials ?? "");
        _keyPieces = [.. words.Where(LooksLikeKey).SelectMany(GetPieces).Distinct()];
        var others = Separator().Split($"{userInfo}/{url.PathAndQuery}").Append(url.Host);
        _secrets = [.. _keyPieces, .. others.Where(word => word.Length >= MinSecretLength)];
    }

    internal Uri Url { get; }

    /// <summary>The user and password of the URL, encoded for basic authentication, or null.</summary>
    internal string? BasicCredentials { get; }

    /// <summary>Parses an HTTP or HTTPS URL.</summary>
    /// <param name="text">The URL.</param>
    /// <param name="origin">The name of the setting that contains it, for the error message.</param>
    /// <exception cref="ImportException">The text is not such a URL.</exception>
    public static RpcEndpoint Parse(string text, string origin)
    {
        ArgumentNullException.ThrowIfNull(text);
        return text.Length <= MaxLength && Uri.TryCreate(text.Trim(), UriKind.Absolute, out var url)
            && url.Scheme is "http" or "https"
            ? new RpcEndpoint(url)
            : throw new ImportException(ImportFailure.InvalidInput,
                $"{origin} must contain the URL of a JSON-RPC node, starting with https:// or http://");
    }

    /// <inheritdoc/>
    public override string ToString() => "[endpoint]";

    /// <summary>Returns a message of the node as one short line of printable ASCII, without the URL.</summary>
    internal string CleanMessage(string text) => Clean(text, _secrets);

    /// <summary>Returns a text of a contract as one short line of printable ASCII, without the key.</summary>
    /// <remarks>Ordinary words of the URL are kept, because a symbol such as FRAX can occur in a host's name.</remarks>
    internal string CleanData(string text) => Clean(text, _keyPieces);

    private static bool LooksLikeKey(string word) =>
        word.Length >= KeyLength || (word.Length >= PieceLength && word.Any(char.IsAsciiDigit));

    private static IEnumerable<string> GetPieces(string word) =>
        Enumerable.Range(0, word.Length - PieceLength + 1).Select(start => word.Substring(start, PieceLength));

    private static string Clean(string text, string[] secrets)
    {
        var printable = string.Concat(text.Take(2 * MaxLength).Select(c => c is >= ' ' and <= '~' ? c : '?'));
        var shown = printable.ToCharArray();
        for (var start = 0; start < Math.Min(printable.Length, MaxShownLength); start++)
        {
            foreach (var secret in secrets)
            {
                if (printable.AsSpan(start).StartsWith(secret, StringComparison.OrdinalIgnoreCase))
                {
                    shown.AsSpan(start, secret.Length).Fill('*');
                }
            }
        }

        return shown.Length > MaxShownLength ? new string(shown, 0, MaxShownLength) + "..." : new string(shown);
    }

    [GeneratedRegex(@"[/?&=:@.]")]
    private static partial Regex Separator();
}
