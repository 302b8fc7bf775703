using System.Net;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Silo.Settings;

/// <summary>Reads and validates the settings of the HTTP server.</summary>
public static class HttpSettingsReader
{
    /// <summary>Checks the settings.</summary>
    /// <returns>Null when HTTP is off.</returns>
    /// <exception cref="SettingException">The first that cannot be used.</exception>
    public static HttpSettings? Read(SettingSource source)
    {
        var text = source.Text(Setting.Http) ?? "";
        if (text == "none")
        {
            return null;
        }

        if (!Uri.TryCreate(text, UriKind.Absolute, out var uri) || uri.Scheme != "http" || uri.AbsolutePath != "/"
            || uri.UserInfo.Length > 0 || uri.Query.Length > 0)
        {
            throw source.Wrong(
                Setting.Http, $"'{text}' must be http://ADDRESS:PORT or none; TLS ends in a proxy before it");
        }

        var address = AddressOf(source, uri);
        var tokens = source.Text(Setting.TokensFile);
        if (tokens is null && !IPAddress.IsLoopback(address))
        {
            throw source.Wrong(
                Setting.Http,
                $"{text} can be reached from other machines, and without tokens everybody would be the operator; "
                + "set tokensFile (scenariogrid token new makes a line), or listen on 127.0.0.1");
        }

        if (tokens is not null && TokenFile.Problem(tokens) is { } problem)
        {
            throw source.Wrong(Setting.TokensFile, problem);
        }

        return new(address, uri.Port, tokens)
        {
            Hosts = ReadList(source, Setting.Hosts),
            TrustedProxies = [.. ReadList(source, Setting.TrustedProxies).Select(proxy => ParseProxy(source, proxy))],
            HasDashboard = SiloSettings.Flag(source, Setting.OrleansDashboard),
            Limits = new()
            {
                RequestsPerSecond = SiloSettings.Number(source, Setting.RequestsPerSecond, 1, 100_000),
                SubmitsPerMinute = SiloSettings.Number(source, Setting.SubmitsPerMinute, 1, 100_000),
            },
        };
    }

    private static string[] ReadList(SettingSource source, Setting setting) =>
        (source.Text(setting) ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static IPNetwork ParseProxy(SettingSource source, string text)
    {
        if (IPNetwork.TryParse(text, out var network))
        {
            return network;
        }

        if (IPAddress.TryParse(text, out var address))
        {
            return new IPNetwork(address, 8 * address.GetAddressBytes().Length);
        }

        throw source.Wrong(Setting.TrustedProxies, $"'{text}' must be an IP address or a network such as 10.0.0.0/8");
    }

    private static IPAddress AddressOf(SettingSource source, Uri uri) =>
        uri.Host == "localhost" ? IPAddress.Loopback
        : IPAddress.TryParse(uri.Host.Trim('[', ']'), out var address) ? address
        : throw source.Wrong(Setting.Http, $"'{uri.Host}' must be an IP address or localhost");
}
