using Xunit.Abstractions;
using Xunit.Sdk;

namespace ScenarioGrid.Tests.Properties;

/// <summary>Laws of one kind run one after another, as they share its scenarios; any order is right.</summary>
public sealed class ByKind : ITestCaseOrderer
{
    public IEnumerable<TTestCase> OrderTestCases<TTestCase>(IEnumerable<TTestCase> testCases)
        where TTestCase : ITestCase =>
        testCases.OrderBy(t => t.DisplayName, StringComparer.Ordinal);
}
