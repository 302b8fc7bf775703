using Microsoft.CodeAnalysis;

namespace ScenarioGrid.Analyzers;

/// <summary>The readability rules of this repository. CONTRIBUTING.md describes them for contributors.</summary>
internal static class Rules
{
    public static readonly DiagnosticDescriptor OneVariable = Create(
        "SG001", "One variable per declaration", "Declare each variable in a statement of its own");

    public static readonly DiagnosticDescriptor OneAssignment = Create(
        "SG002", "One assignment per statement",
        "Assign each value in a statement of its own. Tuple assignment is reserved for swaps.");

    public static readonly DiagnosticDescriptor NestedConditional = Create(
        "SG003", "No nested conditional expressions",
        "Replace the nested conditional expression by 'if' statements or a switch expression");

    public static readonly DiagnosticDescriptor LongStatement = Create(
        "SG004", "Short statements",
        "The statement has {0} tokens and the limit is {1}. Name its intermediate results.");

    public static readonly DiagnosticDescriptor WideTuple = Create(
        "SG005", "Records instead of wide tuples", "Replace the tuple of {0} values by a record");

    public static readonly DiagnosticDescriptor LongMethod = Create(
        "SG006", "Short methods", "The method has {0} lines of code and the limit is {1}. Extract a part of it.");

    public static readonly DiagnosticDescriptor LongLine = Create(
        "SG007", "Short lines", "The line has {0} columns and the limit is {1}");

    public static readonly DiagnosticDescriptor LargeType = Create(
        "SG008", "Small types", "The type has {0} statements and the limit is {1}. Split it by responsibility.");

    public static readonly DiagnosticDescriptor NumericFlag = Create(
        "SG009", "Flag lanes instead of comparisons with 0.5",
        "Declare the lane as a flag, or give this threshold a name");

    private static DiagnosticDescriptor Create(string id, string title, string message) =>
        new(id, title, message, "Readability", DiagnosticSeverity.Warning, isEnabledByDefault: true);
}
