using System.Globalization;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// A set of published or independently computed values that a model must reproduce, with the error that it achieves.
/// </summary>
/// <remarks>
/// Each case is one line of a text file that the assembly of its kinds embeds under <c>References/</c>. Tests verify
/// the cases, and <c>explain</c> and the model pages print them.
/// </remarks>
/// <param name="Id">Identifier of the case, such as "A1".</param>
/// <param name="Kinds">
/// Component kinds that reproduce the case. If it is empty, <c>explain</c> does not list the case.
/// </param>
/// <param name="ComputedBy">
/// Code that computes the values, as "Type" or "Type.Member". Normally the kinds run this code. The prefix "oracle"
/// marks an independent implementation with which tests compare the code that the kinds run.
/// </param>
/// <param name="Case">Description of the inputs and of the computed values.</param>
/// <param name="Expected">Expected values, in the order of the description.</param>
/// <param name="Tolerance">Largest allowed relative error. It is an absolute error if the expected value is 0.</param>
/// <param name="Error">
/// Largest observed error, to one significant digit. It is null if the input data cannot be redistributed, so that the
/// tests cannot check the case.
/// </param>
/// <param name="Source">Source of the expected values.</param>
public sealed record ReferenceCase(
    string Id, IReadOnlyList<string> Kinds, string ComputedBy, string Case, IReadOnlyList<double> Expected,
    double Tolerance, double? Error, string Source)
{
    private const int Columns = 8;

    /// <summary>
    /// True if the values come from an independent implementation in the tests (a test oracle, not a price oracle).
    /// <see cref="Error"/> is then the error of that implementation.
    /// </summary>
    public bool UsesTestOracle => ComputedBy.StartsWith("oracle ", StringComparison.Ordinal);

    /// <summary>Parses lines "id | kinds | computed by | case | expected | tolerance | error | source". Spaces separate
    /// numbers and kinds, and "-" stands for no kinds or no error. Empty lines and lines that start with # are
    /// skipped.</summary>
    /// <exception cref="FormatException">A line does not have eight columns, or a number is invalid.</exception>
    public static IReadOnlyList<ReferenceCase> Parse(IEnumerable<string> lines) =>
        [.. lines.Where(l => l.Trim() is { Length: > 0 } text && text[0] != '#').Select(ParseLine)];

    /// <summary>Returns the largest error of the given values relative to the expected ones.</summary>
    /// <exception cref="ArgumentException">The number of values differs from the number of expected values.</exception>
    public double ComputeError(IReadOnlyList<double> actual)
    {
        ArgumentNullException.ThrowIfNull(actual);
        return actual.Count == Expected.Count
            ? Expected.Zip(actual, (e, a) => Math.Abs(a - e) / (e == 0 ? 1 : Math.Abs(e))).Max()
            : throw new ArgumentException($"{Id} expects {Expected.Count} numbers, not {actual.Count}", nameof(actual));
    }

    private static ReferenceCase ParseLine(string line)
    {
        var fields = line.Split('|', StringSplitOptions.TrimEntries);
        if (fields.Length != Columns)
        {
            throw new FormatException($"a reference case has {Columns} columns, not {fields.Length}: {line}");
        }

        var kinds = SplitWords(fields[1]);
        IReadOnlyList<double> expected = [.. SplitWords(fields[4]).Select(ParseNumber)];
        var tolerance = ParseNumber(fields[5]);
        var error = ParseOptionalNumber(fields[6]);
        return new ReferenceCase(fields[0], kinds, fields[2], fields[3], expected, tolerance, error, fields[7]);
    }

    private static string[] SplitWords(string field) => field == "-" ? [] : field.Split(' ');

    private static double? ParseOptionalNumber(string field) => field == "-" ? null : ParseNumber(field);

    private static double ParseNumber(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
