using Xunit.Abstractions;
using Xunit.Sdk;

namespace ScenarioGrid.Tests.Properties;

/// <summary>
/// A test orderer that groups tests by kind, so that they can share cached scenarios. The order affects only speed.
/// </summary>
public sealed class ByKind : ITestCaseOrderer
{
    public IEnumerable<TTestCase> OrderTestCases<TTestCase>(IEnumerable<TTestCase> testCases)
        where TTestCase : ITestCase =>
        testCases.OrderBy(t => t.DisplayName, StringComparer.Ordinal);
}
