using System.Globalization;
using System.Numerics;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.ModelChecking;

/// <summary>Parsing of a model's constants, their overrides and their sweeps.</summary>
public static class CheckConstants
{
    private static readonly BigInteger ValueLimit = BigInteger.One << ModelLimits.MaxValueBits;

    /// <summary>Returns the swept constants with their values, or an empty list without a sweep.</summary>
    /// <param name="file">Name of the file, for messages.</param>
    /// <param name="bytes">Content of the file.</param>
    /// <param name="problems">Receives the errors.</param>
    public static IReadOnlyList<(string Constant, BigInteger[] Values)> ReadSweep(
        string file, byte[] bytes, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        var keys = new KeyReader(problems);
        if (SpecReader.Read(file, bytes, problems) is not SpecMap root
            || keys.OptionalMap(root, "sweep") is not { } map)
        {
            return [];
        }

        var axes = new List<(string Constant, BigInteger[] Values)>();
        var points = BigInteger.One;
        foreach (var axis in map.Entries)
        {
            var items = keys.As<SpecList>(axis.Value, axis.Key, "a list of integers")?.Items ?? [];
            if (items.Count == 0)
            {
                problems.Add(axis.Value, "RANGE", $"{axis.Key} needs at least one value");
            }

            axes.Add((axis.Key, [.. items.Select(item => ReadInteger(item, axis.Key, keys))]));
            points *= items.Count;
        }

        if (points > ModelLimits.MaxSweepPoints)
        {
            problems.Add(map, "RANGE",
                $"the sweep has more than {ModelLimits.MaxSweepPoints} combinations; list fewer values");
        }

        return axes;
    }

    /// <summary>Parses an override such as <c>n=7</c>. Returns null for any other text.</summary>
    public static (string Name, BigInteger Value)? ParseOverride(string text) =>
        text?.Split('=', 2) is [var name, var number] && ParseInteger(number) is { } value ? (name, value) : null;

    /// <summary>Returns whether a value has at most <see cref="ModelLimits.MaxValueBits"/> bits.</summary>
    internal static bool IsInRange(BigInteger value) => BigInteger.Abs(value) < ValueLimit;

    /// <summary>Parses a decimal integer. Returns null for any other text and for a value that is too large.</summary>
    internal static BigInteger? ParseInteger(string text) =>
        text.Length <= ModelLimits.MaxValueBits
        && BigInteger.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var value)
        && IsInRange(value)
            ? value
            : null;

    /// <summary>Reads an integer of a model file. Reports an error and returns 0 if it is invalid.</summary>
    internal static BigInteger ReadInteger(SpecNode node, string key, KeyReader keys)
    {
        if (keys.As<SpecScalar>(node, key, "an integer") is not { } scalar)
        {
            return 0;
        }

        var value = ParseInteger(scalar.Text);
        if (value is null)
        {
            keys.Problems.Add(scalar, "NUMBER_FORMAT",
                $"{Diagnostic.Quote(scalar.Text)} is not a decimal integer of at most {ModelLimits.MaxValueBits} bits");
        }

        return value ?? 0;
    }
}
