namespace ScenarioGrid.Reporting.Summary;

/// <summary>The mark of a field that the first reports of the present schema version lack.</summary>
/// <remarks>Adding a field keeps the version, so the schema must not require it.</remarks>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AddedFieldAttribute : Attribute;
