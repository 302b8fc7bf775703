using System.Reflection;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>Registers a report format under the name that users select it by, such as "html".</summary>
/// <param name="name">Name of the format.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ReportFormatAttribute(string name) : Attribute
{
    public string Name { get; } = name;
}

/// <summary>The base class of report formats, each of which writes the outcome of a run to one file.</summary>
/// <remarks>The output must depend only on the outcome, and not on the time, the machine or random numbers.</remarks>
public abstract class ReportFormat
{
    /// <summary>The name of the file in the run folder, such as "report.html".</summary>
    public abstract string FileName { get; }

    /// <summary>Writes the report and leaves the stream open.</summary>
    public abstract void Write(ReportData data, Stream to);
}

/// <summary>All report formats of this assembly, by name.</summary>
public static class ReportFormats
{
    private static readonly SortedDictionary<string, ReportFormat> Known = new(
        typeof(ReportFormat).Assembly.GetTypes()
            .Where(t => t.GetCustomAttribute<ReportFormatAttribute>() is not null)
            .ToDictionary(
                t => t.GetCustomAttribute<ReportFormatAttribute>()!.Name,
                t => (ReportFormat)Activator.CreateInstance(t)!),
        StringComparer.Ordinal);

    /// <summary>Every format, sorted by name.</summary>
    public static IReadOnlyDictionary<string, ReportFormat> All => Known;

    /// <summary>Returns the format with a given name.</summary>
    /// <exception cref="ArgumentException">There is no such format. The message lists the known ones.</exception>
    public static ReportFormat Find(string name) => Known.TryGetValue(name, out var format)
        ? format
        : throw new ArgumentException(
            $"'{name}' is not a report format; use one of {string.Join(", ", Known.Keys)}", nameof(name));
}
