namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>A scan over every recorded value of a run.</summary>
internal static class ValueScan
{
    /// <summary>Returns a description of the first invalid value, or null if there is none.</summary>
    public static string? First(
        Trial trial, Func<PortInfo, double, bool> isWrong, Func<PortInfo, string> describe,
        Func<PortInfo, bool>? filter = null)
    {
        var testCase = trial.Case;
        var recording = trial.Recording;
        for (var record = 0; record < recording.Length; record++)
        {
            for (var row = 0; row < recording.Rows.Length; row++)
            {
                var port = recording.Rows[row].Info;
                var values = filter is null || filter(port) ? recording.At(record, row) : [];
                for (var path = 0; path < values.Length; path++)
                {
                    if (isWrong(port, values[path]))
                    {
                        var location = record == 0 ? "the start" : $"tick {record - 1}";
                        return FormattableString.Invariant($"  {recording.GetRowName(row)} = {values[path]:R}")
                            + $" at {location}, path {path}, {describe(port)}\n"
                            + testCase.Describe(Math.Max(record - 1, 0), path);
                    }
                }
            }
        }

        return null;
    }
}
