using ScenarioGrid.Client.Security;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>Reads and validates the settings for registered instances and monitors.</summary>
public static class MonitoringSettingsReader
{
    private const int MaxQuota = 1_000_000;

    /// <summary>Reads the settings from the environment and the settings file, as a silo does.</summary>
    /// <param name="connectionsFile">A connections file that overrides the configured one, or null.</param>
    /// <exception cref="SettingException">A setting is not valid.</exception>
    public static MonitoringOptions ReadLocal(string? connectionsFile)
    {
        string[] flags = connectionsFile is null ? [] : [$"--{Setting.ConnectionsFile.Flag}", connectionsFile];
        return Read(SettingSource.Read(flags, Environment.GetEnvironmentVariable, SettingSource.FileName));
    }

    /// <exception cref="SettingException">A setting is not valid.</exception>
    internal static MonitoringOptions Read(SettingSource source)
    {
        var connections = ReadConnections(source);
        var megabytes = SiloSettings.ParseInteger(source, Setting.SnapshotMegabytesPerOwner, 0, MaxQuota);
        var minSeconds = SiloSettings.ParseInteger(source, Setting.MinIntervalSeconds, 1, 3600);
        return new()
        {
            Endpoints = connections.Endpoints,
            Webhooks = connections.Webhooks,
            MinInterval = TimeSpan.FromSeconds(minSeconds),
            MaxInstancesPerOwner = SiloSettings.ParseInteger(source, Setting.InstancesPerOwner, 0, MaxQuota),
            MaxMonitorsPerOwner = SiloSettings.ParseInteger(source, Setting.MonitorsPerOwner, 0, MaxQuota),
            MaxBytesPerOwner = (long)megabytes << 20,
            MaxRunTime = TimeSpan.FromMinutes(SiloSettings.ParseInteger(source, Setting.EvaluationMinutes, 1, 10_080)),
            Retention = TimeSpan.FromDays(SiloSettings.ParseInteger(source, Setting.HistoryDays, 0, 36_500)),
            PublicUrl = ParsePublicUrl(source),
            ImportCacheFolder = ParseCacheFolder(source),
        };
    }

    private static ConnectionsFile ReadConnections(SettingSource source)
    {
        if (source.GetText(Setting.ConnectionsFile) is not { } file)
        {
            return new ConnectionsFile();
        }

        if (SecretFile.CheckPrivate(file) is { } problem)
        {
            throw source.CreateError(Setting.ConnectionsFile, problem);
        }

        try
        {
            return ConnectionsFile.Read(file);
        }
        catch (Exception e) when (e is SettingException or IOException or UnauthorizedAccessException)
        {
            throw source.CreateError(Setting.ConnectionsFile, e.Message);
        }
    }

    private static Uri? ParsePublicUrl(SettingSource source)
    {
        if (source.GetText(Setting.PublicUrl) is not { } text)
        {
            return null;
        }

        // The message omits the value, because it may contain a password.
        return Uri.TryCreate(text, UriKind.Absolute, out var url)
            && url is { Scheme: "http" or "https", UserInfo: "", AbsolutePath: "/", Query: "", Fragment: "" }
                ? url
                : throw source.CreateError(
                    Setting.PublicUrl, "must be a URL without a path or a password, such as https://risk.example.org");
    }

    private static string? ParseCacheFolder(SettingSource source) => source.GetText(Setting.ImportCache) switch
    {
        null => null,
        var folder when Directory.Exists(folder) => Path.GetFullPath(folder),
        var folder => throw source.CreateError(Setting.ImportCache, $"there is no folder '{folder}'; create it"),
    };
}
