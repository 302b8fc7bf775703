namespace ScenarioGrid.Hosting.Settings;

/// <summary>The tables of settings that <c>--show-config</c> and <c>--help</c> print.</summary>
internal static class SettingTable
{
    private const string Hidden = "(hidden)";

    /// <summary>Formats every setting with its effective value and origin. Secrets are hidden.</summary>
    public static string FormatValues(SettingSource source, SiloSettings settings)
    {
        var rows = source.Values.Select(v => (v.Setting.Key, Value: FormatValue(v, settings), v.Origin)).ToList();
        if (settings.RedisPasswordFile is not null)
        {
            rows.Insert(3, ("redisPassword", Hidden, "redisPasswordFile"));
        }

        if (source.GetText(Setting.ConnectionsFile) is not null)
        {
            rows.Add(("endpoints", FormatNames(settings.Monitoring.Endpoints.Keys), Setting.ConnectionsFile.Key));
            rows.Add(("webhooks", FormatNames(settings.Monitoring.Webhooks.Keys), Setting.ConnectionsFile.Key));
        }

        return FormatTable(rows.Select(r => (string[])[r.Key, r.Value, r.Origin]));
    }

    /// <summary>Formats every setting with its flag, environment variable, description and default.</summary>
    public static string FormatHelp() => FormatTable(Setting.All.Select(
        s => (string[])[$"--{s.Flag}", s.Environment, $"{s.Help}{(s.Default is null ? "" : $" [{s.Default}]")}"]));

    private static string FormatNames(IEnumerable<string> names) =>
        string.Join(',', names.Order(StringComparer.Ordinal).DefaultIfEmpty("-"));

    private static string FormatValue(SettingValue value, SiloSettings settings) => value.Setting switch
    {
        var setting when setting == Setting.Workers => $"{settings.Workers}",
        var setting when setting == Setting.SiloPort => $"{settings.SiloPort}",
        var setting when setting == Setting.GatewayPort => $"{settings.GatewayPort}",
        var setting when setting == Setting.Address => $"{settings.Address}",
        var setting when setting == Setting.Telemetry && settings.Telemetry is { UserInfo.Length: > 0 } => Hidden,
        _ => value.Value ?? "-",
    };

    private static string FormatTable(IEnumerable<string[]> rows)
    {
        var all = rows.ToList();
        var first = all.Max(r => r[0].Length);
        var second = all.Max(r => r[1].Length);
        return string.Join(
            Environment.NewLine, all.Select(r => $"{r[0].PadRight(first)}  {r[1].PadRight(second)}  {r[2]}"));
    }
}
