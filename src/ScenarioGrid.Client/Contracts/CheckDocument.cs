namespace ScenarioGrid.Client.Contracts;

/// <summary>A model check with its progress or result.</summary>
public sealed record CheckDocument(CheckJob Check) : ApiDocument;

/// <summary>Model checks, newest first, without progress or results.</summary>
public sealed record CheckListDocument(CheckJob[] Checks) : ApiDocument;
