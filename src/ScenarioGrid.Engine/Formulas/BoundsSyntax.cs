namespace ScenarioGrid.Engine.Formulas;

/// <summary>A parsed variable range: <c>low..high = initial</c>.</summary>
public sealed record BoundsSyntax(Syntax Low, Syntax High, Syntax Initial);
