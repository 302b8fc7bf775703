using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>The YAML file that names the RPC endpoints and webhook targets which a silo may contact.</summary>
/// <remarks>URLs and signing keys are secrets, and a mistake can put them anywhere in the file. An error message
/// therefore gives a line number and never quotes the file.</remarks>
internal sealed class ConnectionsFile
{
    private const int MaxBytes = 256 << 10;
    private const int MaxUrlLength = 2048;

    /// <summary>The length of a SHA-256 hash. RFC 2104, section 3, discourages shorter HMAC keys.</summary>
    private const int MinKeyLength = 32;

    /// <summary>The shortest key that the Standard Webhooks specification allows.</summary>
    private const int MinEncodedKeyBytes = 24;

    private const string KeyPrefix = "whsec_";
    private const string UrlKey = "url";
    private const string SigningKey = "signingKey";

    public Dictionary<string, RpcEndpoint> Endpoints { get; } = [];

    public Dictionary<string, WebhookTarget> Webhooks { get; } = [];

    /// <summary>Reads a file. It may be empty.</summary>
    /// <exception cref="SettingException">The content is not valid.</exception>
    /// <exception cref="IOException">The file is too large or cannot be read.</exception>
    public static ConnectionsFile Read(string file)
    {
        var problems = new DiagnosticBag();
        var root = SpecReader.Read(file, BoundedFile.ReadAllBytes(file, MaxBytes), problems);
        if (problems.Sorted().FirstOrDefault(p => p.Code != "EMPTY") is { } problem)
        {
            throw new SettingException(FormattableString.Invariant($"{file}:{problem.Line}: {problem.Code}: ")
                + "this is not valid YAML; put URLs and keys in double quotes, and use each name once");
        }

        var connections = new ConnectionsFile();
        foreach (var section in GetEntries(root, "the file must have the sections 'endpoints:' and 'webhooks:'"))
        {
            connections.AddSection(section);
        }

        return connections;
    }

    private static IReadOnlyList<SpecEntry> GetEntries(SpecNode? node, string expectation) => node switch
    {
        null or SpecScalar { IsPlain: true, Text: "" } => [],
        SpecMap map => map.Entries,
        _ => throw CreateError(node.File, node.Line, expectation),
    };

    private static string GetName(SpecEntry entry) => SafeName.IsValid(entry.Key)
        ? entry.Key
        : throw CreateError(entry, $"the name is not valid; {SafeName.Rule}");

    private static string GetText(SpecEntry entry) => (entry.Value as SpecScalar)?.Text ?? "";

    private static RpcEndpoint ParseEndpoint(SpecEntry entry)
    {
        try
        {
            return RpcEndpoint.Parse(GetText(entry), "an endpoint");
        }
        catch (ImportException e)
        {
            throw CreateError(entry, e.Message);
        }
    }

    private static WebhookTarget ParseWebhook(SpecEntry entry)
    {
        if (entry.Value is not SpecMap { Entries.Count: 2 } map
            || !map.TryGetEntry(UrlKey, out var url) || !map.TryGetEntry(SigningKey, out var key))
        {
            throw CreateError(entry, $"a webhook must have the keys '{UrlKey}' and '{SigningKey}', and no others");
        }

        return new WebhookTarget(ParseWebhookUrl(url), ParseSigningKey(key));
    }

    private static byte[] ParseSigningKey(SpecEntry entry)
    {
        const string Advice = $"create one with: echo {KeyPrefix}$(openssl rand -base64 32)";
        var text = GetText(entry);
        if (!text.StartsWith(KeyPrefix, StringComparison.Ordinal))
        {
            return text.Length >= MinKeyLength
                ? Encoding.UTF8.GetBytes(text)
                : throw CreateError(entry, $"{SigningKey} needs at least {MinKeyLength} characters; {Advice}");
        }

        var encoded = text[KeyPrefix.Length..];
        var padded = encoded.PadRight((encoded.Length + 3) / 4 * 4, '=');
        var key = new byte[padded.Length];
        return Convert.TryFromBase64String(padded, key, out var length) && length >= MinEncodedKeyBytes
            ? key[..length]
            : throw CreateError(entry, $"at least {MinEncodedKeyBytes} Base64 bytes must follow {KeyPrefix}; {Advice}");
    }

    private static Uri ParseWebhookUrl(SpecEntry entry) =>
        GetText(entry) is { Length: <= MaxUrlLength } text && Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "" }
            ? url
            : throw CreateError(entry, $"{UrlKey} must start with https:// or http://, without a user or password");

    private static SettingException CreateError(SpecEntry entry, string problem) =>
        CreateError(entry.Value.File, entry.Line, problem);

    private static SettingException CreateError(string file, int line, string problem) =>
        new(FormattableString.Invariant($"{file}:{line}: {problem}"));

    private void AddSection(SpecEntry section)
    {
        switch (section.Key)
        {
            case "endpoints":
                foreach (var entry in GetEntries(section.Value, "write each endpoint as 'NAME: URL'"))
                {
                    Endpoints[GetName(entry)] = ParseEndpoint(entry);
                }

                break;
            case "webhooks":
                foreach (var entry in GetEntries(section.Value, "write each webhook as 'NAME: {url, signingKey}'"))
                {
                    Webhooks[GetName(entry)] = ParseWebhook(entry);
                }

                break;
            default:
                throw CreateError(section, "unknown section; the file may contain 'endpoints:' and 'webhooks:'");
        }
    }
}
