// SPDX-License-Identifier: MIT
pragma solidity 0.8.27;

/// @notice Executes several calls in one. Its functions have the selectors and the behaviour of Multicall3's.
contract Multicall {
    struct Call {
        address target;
        bool allowFailure;
        bytes callData;
    }

    struct Result {
        bool success;
        bytes returnData;
    }

    function getBlockNumber() external view returns (uint256) {
        return block.number;
    }

    function aggregate3(Call[] calldata calls) external payable returns (Result[] memory results) {
        results = new Result[](calls.length);
        for (uint256 i = 0; i < calls.length; i++) {
            (bool success, bytes memory returnData) = calls[i].target.call(calls[i].callData);
            require(success || calls[i].allowFailure, "A call failed.");
            results[i] = Result(success, returnData);
        }
    }
}
