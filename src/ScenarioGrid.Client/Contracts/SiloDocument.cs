namespace ScenarioGrid.Client.Contracts;

/// <summary>The state of a silo according to its latest report. See <see cref="SiloSummary"/>.</summary>
public sealed record SiloDocument(
    string Silo, string Engine, DateTimeOffset Started, long ReportAgeMs, string State, long Cells,
    double PathTicksPerSecond, string[] Slots, string Host)
{
    /// <summary>Creates the document for a summary.</summary>
    public static SiloDocument From(SiloSummary silo) => new(
        silo.Silo, silo.Engine, DateTimeOffset.FromUnixTimeMilliseconds(silo.StartedMs), silo.ReportAgeMs,
        silo.State, silo.Cells, silo.PathTicksPerSecond, silo.Slots, silo.Host);

    /// <summary>Converts the document back to a summary.</summary>
    public SiloSummary ToStatus() => new(
        Silo, Engine, Started.ToUnixTimeMilliseconds(), ReportAgeMs, State, Cells, PathTicksPerSecond, Slots, Host);
}
