namespace ScenarioGrid.Engine.Formulas;

/// <summary>A parsed action body: <c>guard -> target = value, ...</c>.</summary>
public sealed record ActionSyntax(Syntax Guard, IReadOnlyList<(Syntax Target, Syntax Value)> Assignments);
