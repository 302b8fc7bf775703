using System.Globalization;

namespace ScenarioGrid.Kernel.Components;

/// <summary>One published or independently computed number that a model must reach, and how close it comes; a line of
/// the tables beside this file. The tests hold it, <c>explain</c> and the model pages print it.</summary>
/// <param name="Id">Name of the case: "A1".</param>
/// <param name="Kinds">Component kinds that reproduce it. Empty for a case that no kind reproduces, which
/// <c>explain</c> does not list.</param>
/// <param name="ComputedBy">The code that computes the numbers, as "Type" or "Type.Member". It is code that the kinds
/// run or, after the word "oracle", an independent implementation with which tests compare that code.</param>
/// <param name="Case">What is computed, from what input.</param>
/// <param name="Expected">The numbers, in order.</param>
/// <param name="Tolerance">Largest error allowed, relative; absolute where the expected number is 0.</param>
/// <param name="Error">Largest error reached, to one digit; null where the input may not be shipped, so that only who
/// has it can tell.</param>
/// <param name="Source">Where the numbers are from.</param>
public sealed record ReferenceCase(
    string Id, IReadOnlyList<string> Kinds, string ComputedBy, string Case, IReadOnlyList<double> Expected,
    double Tolerance, double? Error, string Source)
{
    private const int Columns = 8;

    /// <summary>True when only a test oracle computes the numbers, so that <see cref="Error"/> is the oracle's.
    /// </summary>
    public bool IsThroughOracle => ComputedBy.StartsWith("oracle ", StringComparison.Ordinal);

    /// <summary>Parses lines "id | kinds | computed by | case | expected | tolerance | error | source". Spaces separate
    /// numbers and kinds, and "-" stands for no kinds or no error. Empty lines and lines that start with # are
    /// skipped.</summary>
    /// <exception cref="FormatException">A line does not have eight columns, or a number is invalid.</exception>
    public static IReadOnlyList<ReferenceCase> Parse(IEnumerable<string> lines) =>
        [.. lines.Where(l => l.Trim() is { Length: > 0 } text && text[0] != '#').Select(Line)];

    /// <summary>Largest error of the numbers against the expected ones.</summary>
    /// <exception cref="ArgumentException">There are not as many numbers as expected.</exception>
    public double ErrorOf(IReadOnlyList<double> actual)
    {
        ArgumentNullException.ThrowIfNull(actual);
        return actual.Count == Expected.Count
            ? Expected.Zip(actual, (e, a) => Math.Abs(a - e) / (e == 0 ? 1 : Math.Abs(e))).Max()
            : throw new ArgumentException($"{Id} expects {Expected.Count} numbers, not {actual.Count}", nameof(actual));
    }

    private static ReferenceCase Line(string line)
    {
        var cells = line.Split('|', StringSplitOptions.TrimEntries);
        return cells.Length == Columns
            ? new ReferenceCase(cells[0], Words(cells[1]), cells[2], cells[3],
                [.. Words(cells[4]).Select(Number)], Number(cells[5]), OptionalNumber(cells[6]), cells[7])
            : throw new FormatException($"a reference case has {Columns} columns, not {cells.Length}: {line}");
    }

    private static string[] Words(string cell) => cell == "-" ? [] : cell.Split(' ');

    private static double? OptionalNumber(string cell) => cell == "-" ? null : Number(cell);

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
