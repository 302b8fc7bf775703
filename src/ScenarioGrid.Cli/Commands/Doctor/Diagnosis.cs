namespace ScenarioGrid.Cli.Commands.Doctor;

/// <summary>The outcome of a check. The output contains its name in lower case.</summary>
internal enum DiagnosisStatus
{
    Ok,
    Skipped,
    Warning,
    Failed,
}

/// <summary>One result of <c>doctor</c>. It never contains a secret.</summary>
/// <param name="Status">The outcome.</param>
/// <param name="Detail">The observation.</param>
/// <param name="Fix">The remedy, or null if none is needed.</param>
internal sealed record Diagnosis(DiagnosisStatus Status, string Detail, string? Fix = null)
{
    public static Diagnosis Pass(string detail) => new(DiagnosisStatus.Ok, detail);

    public static Diagnosis Skip(string detail, string? fix = null) => new(DiagnosisStatus.Skipped, detail, fix);

    public static Diagnosis Warn(string detail, string fix) => new(DiagnosisStatus.Warning, detail, fix);

    public static Diagnosis Fail(string detail, string fix) => new(DiagnosisStatus.Failed, detail, fix);
}
