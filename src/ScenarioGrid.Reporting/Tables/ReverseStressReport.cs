using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>Everything that a reverse stress test prints. A cluster stores it, and later versions read it.</summary>
public sealed record ReverseStressReport
{
    /// <summary>The version of the stored form.</summary>
    public int Schema { get; init; } = RunManifest.CurrentSchema;

    /// <summary>The reason for the status.</summary>
    public required StatusReason Reason { get; init; }

    /// <summary>The verdict and the breaking points as prose.</summary>
    public required IReadOnlyList<string> Sentences { get; init; }

    /// <summary>The number of stress cases that could not be computed.</summary>
    public required int FailedCases { get; init; }

    /// <summary>The breaking points of single stresses, and then the combined one.</summary>
    public required IReadOnlyList<ReportedPoint> Points { get; init; }

    /// <summary>One row under the <see cref="Headings"/> for each uncertainty that was stressed on its own.</summary>
    public required IReadOnlyList<string[]> Rows { get; init; }

    /// <summary>The names of the uncertainties that were not varied, because they cannot be scaled.</summary>
    public required IReadOnlyList<string> Unscaled { get; init; }

    /// <summary>The number of paths that would probably decide an open verdict, or null.</summary>
    public int? PathsNeeded { get; init; }

    /// <summary>The headings of the <see cref="Rows"/>.</summary>
    public static IReadOnlyList<string> Headings { get; } =
        ["STRESS", "BASE", "DECLARED", "LAST PASS", "BREAKING POINT", "FIRST FAILURE", "VIOLATION"];

    /// <summary>Creates the report of a test.</summary>
    /// <param name="result">The result.</param>
    /// <param name="cell">The tested cell, or null for the scenario without its sweep.</param>
    public static ReverseStressReport Create(ReverseStressResult result, long? cell) => new()
    {
        Reason = result.IsIncomplete ? StatusReason.Error : result.Assessment.Reason,
        Sentences = result.Describe(DescribeSubject(cell, result.Campaign)),
        FailedCases = result.FailedCases.Count,
        Points = [.. result.BreakingPoints.Select(point => CreatePoint(result, point))],
        Rows = [.. result.SingleStresses.Select((_, index) => CreateRow(result, index))],
        Unscaled = [.. result.UnscaledUncertainties.Select(axis => axis.Name)],
        PathsNeeded = result.Assessment.PathsNeeded,
    };

    /// <summary>Reads the output of <see cref="ToBytes"/>.</summary>
    /// <param name="bytes">The stored form.</param>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="engine">The version that has stored it.</param>
    /// <exception cref="RunFolderException">The format is newer than this version.</exception>
    public static ReverseStressReport Read(byte[] bytes, string campaign, string engine)
    {
        using var json = JsonDocument.Parse(bytes);
        RunManifest.CheckSchema(campaign, json.RootElement.GetProperty(nameof(Schema)).GetInt32(), engine);
        return json.Deserialize(ReverseStressJson.Default.ReverseStressReport)!;
    }

    /// <summary>Returns the stored form. Equal reports have equal bytes.</summary>
    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, ReverseStressJson.Default.ReverseStressReport);

    private static string DescribeSubject(long? cell, Campaign campaign) => cell switch
    {
        null => "The scenario's settings",
        _ when cell == campaign.Current => "The current settings",
        _ => FormattableString.Invariant($"The settings of configuration {cell}"),
    };

    private static ReportedPoint CreatePoint(ReverseStressResult result, BreakingPoint point)
    {
        var evaluation = point.Evaluation;
        var stresses = result.Directions.Zip(evaluation.Severities, (d, size) => new NamedSeverity(d.Name, size));
        return new ReportedPoint(
            [.. stresses.Where(stress => stress.Severity > 0)], evaluation.Distance, point.LastPassDistance,
            point.FirstFailureDistance, result.CreateText().DescribeViolation(evaluation));
    }

    private static string[] CreateRow(ReverseStressResult result, int index)
    {
        var text = result.CreateText();
        string Format(double severity) => text.FormatValue(index, severity);

        var direction = result.Directions[index];
        string[] declared = [direction.Name, Format(severity: 0), Format(severity: 1)];
        if (result.SingleStresses[index] is not { } point)
        {
            var maxSeverity = Math.Min(direction.MaxSeverity, ReverseStressSearch.MaxDistance);
            return [.. declared, Format(maxSeverity), "not reached", "", ""];
        }

        var firstFailure = double.IsFinite(point.FirstFailureDistance) ? Format(point.FirstFailureDistance) : "";
        return
        [
            .. declared, Format(point.LastPassDistance), Format(point.Evaluation.Distance), firstFailure,
            text.DescribeViolation(point.Evaluation),
        ];
    }
}

/// <summary>A <see cref="BreakingPoint"/> as it is printed.</summary>
/// <param name="Stresses">The stresses that it increases.</param>
/// <param name="Distance">Its distance from the base case.</param>
/// <param name="LastPass">See <see cref="BreakingPoint.LastPassDistance"/>.</param>
/// <param name="FirstFailure">See <see cref="BreakingPoint.FirstFailureDistance"/>.</param>
/// <param name="Violation">The description of the violated limit.</param>
public sealed record ReportedPoint(
    IReadOnlyList<NamedSeverity> Stresses, double Distance, double LastPass, double FirstFailure, string Violation);

/// <summary>The severity in one <see cref="StressDirection"/>.</summary>
/// <param name="Name">The name of the direction.</param>
/// <param name="Severity">The multiple of the declared stress.</param>
public sealed record NamedSeverity(string Name, double Severity);

[JsonSourceGenerationOptions(NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals)]
[JsonSerializable(typeof(ReverseStressReport))]
internal sealed partial class ReverseStressJson : JsonSerializerContext;
