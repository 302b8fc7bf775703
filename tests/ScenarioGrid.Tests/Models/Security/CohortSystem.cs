using System.Globalization;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>A real bridge or rollup, followed from its listing until its first theft or the end of the study.</summary>
/// <param name="IsRollup">True for a rollup, and false for a bridge.</param>
/// <param name="Design">The security model, such as "signers" or "optimistic".</param>
/// <param name="Threshold">The quorum of a bridge's signers or of a rollup's weakest owner, or 0 if unknown.</param>
/// <param name="Signers">The number of these keys, or 0 if unknown.</param>
/// <param name="Years">The time for which the system was followed.</param>
/// <param name="Cause">The cause of its theft, "keys" or "bug", or an empty text.</param>
internal sealed record CohortSystem(
    bool IsRollup, string Design, int Threshold, int Signers, double Years, string Cause)
{
    /// <summary>The keys as a campaign states them. Each is taken to have an operator of its own.</summary>
    public string Keys =>
        $"threshold: {Threshold}, signers: {Signers}, largestOrganisation: 1, keysPerOrganisation: 1";

    /// <summary>Reads the cohort, or skips the test.</summary>
    public static List<CohortSystem> ReadAll()
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), "SCENARIOGRID_DATA does not name a folder with security/cohort.csv");
        var lines = File.ReadAllLines(Path.Combine(folder!, "security", "cohort.csv"));
        var header = lines[0].Split(',');
        return [.. lines.Skip(1).Select(line => Parse(header.Zip(line.Split(',')).ToDictionary()))];
    }

    private static CohortSystem Parse(Dictionary<string, string> row)
    {
        int Count(string column) => row[column].Length == 0 ? 0 : int.Parse(row[column], CultureInfo.InvariantCulture);
        int Day(string column) => DateOnly.Parse(row[column], CultureInfo.InvariantCulture).DayNumber;

        var years = (Day("exit") - Day("entry")) / 365.25;
        return new(row["class"] == "rollup", row["design"], Count("threshold"), Count("signers"), years, row["cause"]);
    }
}
