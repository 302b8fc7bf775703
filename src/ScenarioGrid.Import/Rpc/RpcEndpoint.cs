using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Import.Rpc;

/// <summary>The URL of a JSON-RPC node. It usually contains a key, so it is never shown.</summary>
public sealed partial class RpcEndpoint
{
    private const int MaxLength = 2048;
    private const int MaxShownLength = 200;

    /// <summary>Shorter parts of a URL, such as "v3" or "eth", are not keys.</summary>
    private const int MinSecretLength = 4;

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
        var parts = forms.SelectMany(form => Separator().Split(form).Skip(1)).Append(BasicCredentials ?? "");
        _secrets = [.. parts.Where(part => part.Length >= MinSecretLength).OrderByDescending(part => part.Length)];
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

    /// <summary>Returns text from the node as one short line of printable ASCII, without any part of the URL.</summary>
    internal string Clean(string text)
    {
        var printable = string.Concat(text.Take(2 * MaxLength).Select(c => c is >= ' ' and <= '~' ? c : '?'));
        foreach (var secret in _secrets)
        {
            printable = printable.Replace(secret, "***", StringComparison.OrdinalIgnoreCase);
        }

        return printable.Length > MaxShownLength ? printable[..MaxShownLength] + "..." : printable;
    }

    [GeneratedRegex(@"[/?&=:@.]")]
    private static partial Regex Separator();
}
