using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>The sample outcomes by name, and a helper that writes a report to memory.</summary>
internal static class Samples
{
    public static IReadOnlyDictionary<string, Func<RunOutcome>> All { get; } = new Dictionary<string, Func<RunOutcome>>
    {
        ["two-axes"] = SampleOutcome.TwoAxes,
        ["presets"] = SampleOutcome.WithPresets,
        ["one-axis"] = SampleOutcome.OneAxis,
        ["nothing-swept"] = SampleOutcome.NothingSwept,
        ["four-axes"] = SampleOutcome.FourAxes,
        ["sampled"] = SampleOutcome.Sampled,
        ["sampled-without-objectives"] = SampleOutcome.SampledWithoutObjectives,
        ["failing"] = SampleOutcome.Failing,
        ["without-objectives"] = SampleOutcome.WithoutObjectives,
        ["long-names"] = SampleOutcome.LongNames,
    };

    public static byte[] Bytes(ReportFormat format, RunOutcome outcome)
    {
        using var stream = new MemoryStream();
        format.Write(new ReportData(outcome), stream);
        return stream.ToArray();
    }
}
