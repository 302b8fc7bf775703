namespace ScenarioGrid.Kernel.Components;

/// <summary>One operation of a rule, with the registers of its result and of up to three operands.</summary>
public readonly record struct RuleInstruction(RuleOperation Operation, int Result, int A, int B, int C);
