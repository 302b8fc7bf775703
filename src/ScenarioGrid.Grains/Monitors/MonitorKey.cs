using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The identity of a monitor. Its text form, <c>OWNER:NAME</c>, is the key of its grain.</summary>
internal readonly record struct MonitorKey(string Owner, string Name)
{
    public static MonitorKey From(MonitorRecord monitor) => new(monitor.Owner, monitor.Definition.Name);

    /// <summary>Parses the text form.</summary>
    public static MonitorKey Parse(string text)
    {
        var parts = text.Split(':', 2);
        return new MonitorKey(parts[0], parts[1]);
    }

    /// <summary>Creates the error for a monitor that does not exist.</summary>
    public static GridException Unknown(string name) =>
        new(GridErrorCode.UnknownMonitor, $"there is no monitor '{name}'");

    public override string ToString() => $"{Owner}:{Name}";
}
