using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Properties;

/// <summary>The property that no lane is ever infinite or NaN.</summary>
internal sealed class ValuesAreFinite : ComponentProperty
{
    public override string Name => "values are finite";

    public override int Scenarios => 24;

    public override string? Check(ComponentKind kind, int seed)
    {
        return ValueScan.First(TrialCache.Get(kind, seed), (_, value) => !double.IsFinite(value), _ => "is not finite");
    }
}

/// <summary>The property that outputs stay within their declared bounds, including their initial values.</summary>
internal sealed class OutputsWithinBounds : ComponentProperty
{
    public override string Name => "outputs within declared bounds";

    public override int Scenarios => 24;

    public override string? Check(ComponentKind kind, int seed) => ValueScan.First(
        TrialCache.Get(kind, seed), (port, value) =>
            !(value >= port.Low && value <= port.High), DescribeBounds, IsBounded);

    private static string DescribeBounds(PortInfo port) =>
        FormattableString.Invariant($"is outside [{port.Low:R}, {port.High:R}]");

    private static bool IsBounded(PortInfo port) => !double.IsInfinity(port.Low) || !double.IsInfinity(port.High);
}

/// <summary>The property that balances change by exactly their inflows minus outflows, per tick and path.</summary>
internal sealed class ValueIsConserved : ComponentProperty
{
    public override string Name => "value is conserved";

    public override int Scenarios => 24;

    public override string? Check(ComponentKind kind, int seed)
    {
        var testCase = TrialCache.Get(kind, seed).Case;
        ConservationCheck[] checks = [];
        PropertyRun? run = null;
        run = new PropertyRun(testCase, testCase.Paths)
        {
            AfterStart = () =>
            {
                checks = [.. ConservationCheck.CreateAll(run!.Instance)];
                foreach (var check in checks)
                {
                    check.RecordOpeningBalances();
                }
            },
            Stepping = (component, tick) =>
            {
                component.Step(tick);
                foreach (var check in checks)
                {
                    check.Check(tick, int.MaxValue);
                }
            },
        };
        try
        {
            run.Record();
            return null;
        }
        catch (ScenarioFaultException fault)
        {
            return $"  {fault.Message}\n{testCase.Describe(fault.TickIndex, fault.Path)}";
        }
    }
}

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
