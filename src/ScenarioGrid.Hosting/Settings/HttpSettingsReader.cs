using System.Net;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>Reads and validates the settings of the HTTP server.</summary>
internal static class HttpSettingsReader
{
    /// <summary>Reads the HTTP settings.</summary>
    /// <returns>The settings, or null if the HTTP server is disabled.</returns>
    /// <exception cref="SettingException">A setting is not valid.</exception>
    public static HttpSettings? Read(SettingSource source)
    {
        var text = source.GetText(Setting.Http) ?? "";
        if (text == "none")
        {
            return null;
        }

        if (!Uri.TryCreate(text, UriKind.Absolute, out var uri) || uri.Scheme != "http" || uri.AbsolutePath != "/"
            || uri.UserInfo.Length > 0 || uri.Query.Length > 0)
        {
            throw source.CreateError(
                Setting.Http, $"'{text}' must be http://ADDRESS:PORT or none; terminate TLS in a reverse proxy");
        }

        var address = ParseAddress(source, uri);
        var tokens = source.GetText(Setting.TokensFile);
        if (tokens is not null && TokenFile.Validate(tokens) is { } problem)
        {
            throw source.CreateError(Setting.TokensFile, problem);
        }

        return new(address, uri.Port, tokens)
        {
            LocalFolder = source.GetText(Setting.LocalFolder) is { } folder ? new ClusterFolder(folder) : null,
            Hosts = ReadList(source, Setting.Hosts),
            TrustedProxies = [.. ReadList(source, Setting.TrustedProxies).Select(proxy => ParseProxy(source, proxy))],
            HasDashboard = SiloSettings.ParseBoolean(source, Setting.OrleansDashboard),
            Limits = new()
            {
                RequestsPerSecond = SiloSettings.ParseInteger(source, Setting.RequestsPerSecond, 1, 100_000),
                SubmitsPerMinute = SiloSettings.ParseInteger(source, Setting.SubmitsPerMinute, 1, 100_000),
            },
        };
    }

    private static string[] ReadList(SettingSource source, Setting setting) =>
        (source.GetText(setting) ?? "").Split(
            ',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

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

        throw source.CreateError(
            Setting.TrustedProxies, $"'{text}' must be an IP address or a network such as 10.0.0.0/8");
    }

    private static IPAddress ParseAddress(SettingSource source, Uri uri)
    {
        if (uri.Host == "localhost")
        {
            return IPAddress.Loopback;
        }

        return IPAddress.TryParse(uri.Host.Trim('[', ']'), out var address)
            ? address
            : throw source.CreateError(Setting.Http, $"'{uri.Host}' must be an IP address or localhost");
    }
}
